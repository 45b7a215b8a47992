"""The states of systemd's units. The facts report a Deployment in these states too."""


class Supervised:
    """A daemon or a service. `active` is the ActiveState of its unit, or empty without a unit."""

    __slots__ = ()
    active: str

    @property
    def running(self) -> bool:
        return self.active == "active"

    @property
    def starting(self) -> bool:
        """Whether systemd is starting it, or waits to try again after a failure."""
        return self.active == "activating"

    @property
    def failed(self) -> bool:
        """Whether it has ended with an error, and its supervisor does not start it again."""
        return self.active == "failed"

    @property
    def stopped(self) -> bool:
        """Whether it was stopped on purpose, or never started."""
        return self.active in {"", "inactive"}

    def state_text(self, without_unit: str = "not loaded") -> str:
        return self.active or without_unit
