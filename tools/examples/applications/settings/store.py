"""Versioned settings in a JSON file."""

import json
import os
import threading


class VersionConflict(Exception):
    pass


class CorruptFile(Exception):
    pass


class Store:
    """A thread-safe store. `get` and `put` raise CorruptFile if the file is not valid JSON."""

    def __init__(self, path):
        self._path = path
        self._lock = threading.Lock()

    def get(self, name):
        """Returns the setting's entry, or None if it was never set."""
        with self._lock:
            return self._load().get(name)

    def put(self, name, value, version, idempotency_key):
        """Replaces the given version of the setting (0 if it is new) and returns the new entry.

        Raises VersionConflict if another request has changed the setting since that version.
        """
        with self._lock:
            settings = self._load()
            current = settings.get(name, {"version": 0})
            if idempotency_key and current.get("idempotency_key") == idempotency_key:
                return current  # An earlier attempt has made this change.
            if current["version"] != version:
                raise VersionConflict(f"{name} is at version {current['version']}, not {version}")
            entry = {"value": value, "version": version + 1, "idempotency_key": idempotency_key}
            self._save(settings | {name: entry})
            return entry

    def _load(self):
        try:
            return json.loads(self._path.read_bytes())
        except FileNotFoundError:
            return {}
        except ValueError as error:
            raise CorruptFile(f"{self._path} is corrupt; restore a backup: {error}") from error

    def _save(self, settings):
        # The rename is atomic, so the file is never seen half written.
        temporary = self._path.with_name(self._path.name + ".tmp")
        with open(temporary, "w", encoding="utf-8") as file:
            file.write(json.dumps(settings))
        os.replace(temporary, self._path)
