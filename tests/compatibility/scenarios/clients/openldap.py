"""openldap.py HOST:PORT: the descriptions of entries as registers."""
import sys

import ldap3
from ldap3.core.exceptions import LDAPNoSuchObjectResult

import line_protocol


def connect():
    server = ldap3.Server(sys.argv[1], get_info=ldap3.NONE)
    connection = ldap3.Connection(server, "cn=admin,o=test", "secret", auto_bind=True, raise_exceptions=True)

    def read(key):
        try:
            connection.search(f"ou={key},o=test", "(objectClass=*)", ldap3.BASE, attributes=["description"])
        except LDAPNoSuchObjectResult:
            return None
        return connection.response[0]["attributes"]["description"][0]

    def write(key, value):
        try:
            connection.modify(f"ou={key},o=test", {"description": [(ldap3.MODIFY_REPLACE, [value])]})
        except LDAPNoSuchObjectResult:
            connection.add(f"ou={key},o=test", "organizationalUnit", {"description": value})

    return read, write


line_protocol.serve(connect)
