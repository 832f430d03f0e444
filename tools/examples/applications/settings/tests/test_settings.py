import time
import uuid

import pytest

from client import request


@pytest.fixture
def path():
    return f"/settings/theme-{uuid.uuid4().hex[:12]}"


def save(path, value, version):
    status, body = request("PUT", path, {"value": value, "version": version})
    assert status == 200, body["error"]
    return body["version"]


def load(path):
    status, body = request("GET", path)
    assert status == 200, body["error"]
    return body["value"]


def test_saved_changes_are_kept(path):
    version = 0
    for theme in ["light", "dark", "sepia", "high-contrast"]:
        version = save(path, theme, version)
        time.sleep(0.3)
        assert load(path) == theme


def test_change_to_a_stale_version_is_refused(path):
    save(path, "light", version=0)

    status, _ = request("PUT", path, {"value": "dark", "version": 0})

    assert status == 409
    assert load(path) == "light"
