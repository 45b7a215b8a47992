import pytest
from structlog.testing import capture_logs


@pytest.fixture(autouse=True)
def plain_logs(request):
    """Unless it is set up, structlog draws each traceback with all variables, for seconds."""
    if request.path.name == "test_logs.py":
        yield
        return
    with capture_logs():
        yield
