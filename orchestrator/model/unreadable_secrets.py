"""Reports Secrets that exist but cannot be read, such as those with a failing lookup.

The facts have no digests for such a Secret, so it looks absent. Check here before treating a Secret
as missing or as removed.

A problem that affects all Secrets is stored under the name `ALL`, which is the empty string.
"""

from collections.abc import Iterable, Iterator, Mapping

from orchestrator.model.derived import derived
from orchestrator.model.facts import Facts, UnreadableSecret
from orchestrator.model.plan import Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.shared.secret_values import ALL


@derived
def _by_name(facts: Facts) -> Mapping[str, UnreadableSecret]:
    return dict(pair for host in facts.hosts.values() for pair in host.unreadable_secrets.items())


def find(name: str, facts: Facts) -> UnreadableSecret | None:
    """Return why a Secret is unreadable, or None. The entry `ALL` applies to every Secret."""
    if not name:
        return None
    return _by_name(facts).get(name) or _by_name(facts).get(ALL)


def refusal(name: str, user: str, facts: Facts) -> Reason | None:
    """Return a blocker for the service `user`, or None if the Secret is readable or absent."""
    unreadable = find(name, facts)
    return reason(name, user, unreadable) if unreadable else None


def reason(name: str, user: str, unreadable: UnreadableSecret) -> Reason:
    """Build the message about an unreadable Secret. `user` names the blocked service, or is ""."""
    subject = Subject(Noun.SECRET, name)
    remedy = "give the plain value" if unreadable.encrypted else "correct it in ceph_secrets"
    text = f"the {subject} cannot be used" if name else "no Secret can be used"
    text += f": {unreadable.problem}; {remedy}"
    return Reason(
        code="SecretEncrypted" if unreadable.encrypted else "SecretUnreadable",
        message=f"{user} stays as it is, because {text}" if user else text,
        subject=subject,
    )


def is_about_secret(cause: Reason) -> bool:
    return cause.code in {"SecretEncrypted", "SecretUnreadable"}


def notices(blocked: Iterable[Reason], facts: Facts) -> Iterator[Reason]:
    """Yield a notice for each unreadable Secret that is not already named by a blocker.

    A problem of all Secrets is left out as soon as a blocker reports any unreadable Secret.
    """
    reported = {cause.subject for cause in blocked if is_about_secret(cause)}
    for name, unreadable in _by_name(facts).items():
        is_reported = Subject(Noun.SECRET, name) in reported or (name == ALL and bool(reported))
        if not is_reported:
            yield reason(name, user="", unreadable=unreadable)
