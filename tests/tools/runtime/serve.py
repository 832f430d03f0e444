#!/usr/bin/env python3
"""Tests `sim serve` and `sim client` with real processes. Uses `sim` on PATH.

The tests wait for events and never for a fixed time, so the load of the machine does not matter.
"""
import contextlib
import json
import os
import random
import re
import resource
import shutil
import signal
import socket
import ssl
import struct
import subprocess
import tempfile
import time
import unittest
import zlib
from pathlib import Path

SCENARIO = '''sim: 1
nodes: {count: 3, run: raft, settings: {election_timeout: 300ms..600ms, snapshot_every: 2}}
clients: {timeout: 60s}
'''


def frame(body):
    return struct.pack('<II', len(body), zlib.crc32(body)) + body


def sized(fields):
    return bytes([len(fields)]) + fields


def as_nodes(hello, first, count=1):
    """Returns the body of a handshake with other node ids, and without the fields that follow them."""
    return sized(re.search(rb'\x06ordeal.\x04raft[\x80-\xff]*.', hello, re.DOTALL)[0] + bytes([first, count]))


def issue(file, name, *extensions, issuer='ca'):
    """Writes FILE.crt and FILE.key, for the common name `name`. Without an issuer, it is a certificate authority."""
    signing = ['-CA', f'{issuer}.crt', '-CAkey', f'{issuer}.key', '-addext', 'basicConstraints=CA:FALSE'] if issuer else []
    subprocess.run(['openssl', 'req', '-x509', '-newkey', 'ed25519', '-noenc', '-subj', f'/CN={name}', *signing,
                    *(word for extension in extensions for word in ('-addext', extension)),
                    '-keyout', f'{file}.key', '-out', f'{file}.crt'], check=True, capture_output=True)


def credentials(file):
    return ['--cert', f'{file}.crt', '--key', f'{file}.key', '--cacert', 'ca.crt']


class ClusterTest(unittest.TestCase):
    def setUp(self):
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))
        self.host = f'127.{random.randint(44, 250)}.{random.randrange(256)}.1'  # no other test has it
        os.environ['XDG_STATE_HOME'] = os.path.abspath('state')
        Path('raft.yaml').write_text(SCENARIO)
        Path('peers').write_text(''.join(f'n{i} {self.host}:1704{i}\n' for i in (1, 2, 3)))

    def command(self, node, data=None):
        return ['sim', 'serve', 'raft.yaml', '--node', node, '--peers', 'peers', '--data', data or node]

    def start(self, node, *flags):
        with open(f'{node}.log', 'w') as log:
            server = subprocess.Popen([*self.command(node), *flags], stderr=log)
        self.addCleanup(server.wait)
        self.addCleanup(server.kill)
        self.await_log(node, 'is listening')
        return server

    def stop(self, *servers, stop=signal.SIGKILL):
        for server in servers:
            server.send_signal(stop)
            server.wait()

    def await_log(self, node, text):
        deadline = time.monotonic() + 120
        while text not in (log := Path(f'{node}.log').read_text()):
            self.assertLess(time.monotonic(), deadline, f'no "{text}" in:\n{log}')
            time.sleep(0.01)

    def client(self, *requests, **options):
        done = subprocess.run(['sim', 'client', 'raft.yaml', '--peers', 'peers', *requests],
                              stdout=subprocess.PIPE, text=True, **options)
        return [line.split(' @')[0] for line in done.stdout.splitlines()]

    def connect(self):
        """Returns a connection to n1, and the body of its handshake."""
        connection = self.enterContext(socket.create_connection((self.host, 17041), timeout=120))
        length, _ = struct.unpack('<II', connection.recv(8, socket.MSG_WAITALL))
        return connection, connection.recv(length, socket.MSG_WAITALL)

    def fails(self, command, code, text, **options):
        done = subprocess.run(command, stderr=subprocess.PIPE, text=True, timeout=120, **options)
        self.assertIn(text, done.stderr)
        self.assertEqual(done.returncode, code)


class ServeTest(ClusterTest):
    def test_writes_survive_shutdown_and_kill(self):
        for value, stop in enumerate([signal.SIGTERM, signal.SIGKILL, signal.SIGINT], 1):
            servers = [self.start(node) for node in ('n1', 'n2', 'n3')]
            self.assertEqual(self.client('read x', f'write x {value}'), [f'ok {value - 1 or "nil"}', 'ok'])
            self.assertEqual(self.client(input='write y 1\ncas y 2 3\nwrite y\nread y'),
                             ['ok', 'fail not the expected value', 'fail not a request of the register workload, which has read, write, cas; see the examples in --help', 'ok 1'])
            for server in servers:
                server.send_signal(stop)
                self.assertEqual(server.wait(), -stop if stop == signal.SIGKILL else 0)

    def test_a_spare_server_replaces_a_lost_one(self):
        Path('raft.yaml').write_text(SCENARIO.replace('count: 3', 'count: 4').replace('snapshot_every: 2', 'members: 3'))
        Path('peers').write_text(''.join(f'n{i} {self.host}:1704{i}\n' for i in (1, 2, 3, 4)))
        servers = [self.start(node) for node in ('n2', 'n3', 'n4')]
        self.assertEqual(self.client('write x 1', 'write x "a"', 'operator add c1', 'operator replace n1 n4'),
                         ['ok', 'fail raft supports only integer values', 'fail there is no server c1', 'ok'])
        self.assertIn('operator replace <server> <by>', self.client('operator replace n1')[0])
        responses = json.loads(''.join(self.client('operator replace n1', '--json')))['responses']
        self.assertEqual([response['outcome'] for response in responses], ['fail'])
        servers[0].kill()
        self.assertEqual(self.client('read x', 'write x 2'), ['ok 1', 'ok'])

    def test_fixed_settings_must_not_change(self):
        server = self.start('n1')
        self.start('n2', '--set', 'nodes.settings.members=1')
        self.await_log('n1', 'the peer has the setting members = "1", not "1000"')
        for flag, value in [('members=1', '1'), ('leases=on', 'on')]:
            self.stop(server)
            self.fails([*self.command('n1'), '--set', f'nodes.settings.{flag}'], 3, f', not {value}. Restore the value')
            server = self.start('n1', '--set', 'nodes.settings.heartbeat=20ms', '--set', 'nodes.settings.batch_max=2')
        self.stop(server)
        os.remove('n1/.settings')
        Path('n1/data').write_text('x')
        self.fails(self.command('n1'), 3, '.settings is missing')
        self.start('n1', '--set', 'nodes.settings.members=1', '--reconfigure')
        self.await_log('n1', 'connected to n2')

    def test_a_minority_with_other_settings_stops(self):
        servers = [self.start(node) for node in ('n2', 'n3')]
        self.fails([*self.command('n1'), '--set', 'nodes.settings.members=1'], 3, 'most servers have other settings')
        self.assertEqual(self.client('write x 1'), ['ok'])
        self.assertEqual([server.poll() for server in servers], [None, None])
        self.stop(servers[1])
        for node in ('n1', 'n3'):  # New servers cannot stop one that has joined a cluster.
            shutil.rmtree(node)
            self.start(node, '--set', 'nodes.settings.leases=on')
        self.await_log('n2', f'n3 at {self.host}:17043: the peer has the setting')
        self.await_log('n2', f'n1 at {self.host}:17041: the peer has the setting')
        self.assertIsNone(servers[0].poll())

    def test_a_server_stays_in_its_group(self):
        scenario = 'sim: 1\nnodes:\n  - {{name: server, run: spanner, ids: [{}]}}\n  - {{name: time_master, run: spanner.time_master, ids: [{}]}}\n'
        Path('raft.yaml').write_text(scenario.format('n1, n2', 'n3'))
        server = self.start('n1')
        self.stop(server)
        Path('raft.yaml').write_text(scenario.format('n1', 'n2, n3'))
        self.fails(self.command('n1'), 3, 'peers.n2 = group=spanserver')

    def test_the_duration_of_a_lease_is_fixed(self):
        Path('raft.yaml').write_text('sim: 1\nnodes: {count: 3, run: paxos}\n')
        self.start('n1')
        self.start('n2', '--set', 'nodes.settings.lease=6s')
        self.await_log('n1', 'the peer has the setting lease = "6s"')

    def test_a_follower_catches_up_on_more_than_one_message_can_hold(self):
        Path('raft.yaml').write_text('sim: 1\nnodes: {count: 3, run: etcd}\nclients: {timeout: 60s}\n')
        servers = [self.start(node) for node in ('n1', 'n2')]
        self.assertEqual(self.client(input=f'write x "{"v" * 900_000}"\n' * 20), ['ok'] * 20)
        servers[1].kill()
        self.start('n3')
        self.assertEqual(self.client('write x 1'), ['ok'])

    def test_malformed_input_closes_only_its_connection(self):
        servers = [self.start(node) for node in ('n1', 'n2')]  # both are needed for a majority
        hello = as_nodes(self.connect()[1], 9)
        unknown = sized(bytes([9, 0, 0]) + sized(b'Future') + bytes([0, 1, 0]))
        for sent, reason in [
                (b'GET / HTTP/1.1\r\n\r\n', 'a frame is longer than 32768 bytes'),
                (frame(hello)[:-1] + b'x', 'wrong checksum'),
                (frame(hello.replace(b'ordeal\4', b'ordeal\1')), 'version 1 of the wire format'),
                (frame(hello.replace(b'raft', b'mail')), 'the peer runs "mail", not raft'),
                (frame(hello) + frame(unknown) + frame(b'\5\1'), 'truncated')]:
            connection = self.connect()[0]
            connection.sendall(sent)
            self.assertEqual(connection.recv(1), b'')
            self.await_log('n1', reason)
        self.await_log('n1', 'this program has no type Future')
        # The length of this handshake, 0x316, begins like a TLS record.
        fields = hello[1:].ljust(0x316 - 2, b'\0')
        self.connect()[0].sendall(frame(bytes([len(fields) % 128 + 128, len(fields) // 128]) + fields) +
                                  frame(unknown.replace(b'Future', b'Longer')))
        self.await_log('n1', 'this program has no type Longer')
        self.assertEqual(self.client('write x 1', 'read x'), ['ok', 'ok 1'])
        self.assertEqual([server.poll() for server in servers], [None, None])

    def test_incomplete_frames_are_bounded(self):
        for node in ('n1', 'n2'):
            self.start(node)
        for node_id in range(100, 118):
            connection, hello = self.connect()
            with contextlib.suppress(ConnectionError):
                connection.sendall(frame(as_nodes(hello, node_id)) + struct.pack('<II', 16 << 20, 0) + bytes(15 << 20))
        self.await_log('n1', 'incomplete frames occupy more than 256 MiB')
        self.assertEqual(self.client('write x 1', 'read x'), ['ok', 'ok 1'])

    def test_a_busy_client_stops_reading_its_input(self):
        Path('requests').write_text('read x\n' * 100_000)
        with open('requests') as requests, subprocess.Popen(
                ['sim', 'client', 'raft.yaml', '--peers', 'peers', '--set', 'clients.timeout=200ms'],
                stdin=requests, stdout=subprocess.PIPE) as client:
            client.stdout.readline()  # no server is running, so the request has timed out
            position = os.lseek(requests.fileno(), 0, os.SEEK_CUR)
            client.kill()
        self.assertLess(position, 400_000)

    def test_concurrent_clients_have_distinct_sessions(self):
        Path('raft.yaml').write_text('sim: 1\nnodes: {count: 1, run: gossip}\nworkload: {kind: counter}\nclients: {timeout: 60s}\n')
        Path('peers').write_text(f'n1 {self.host}:17041\n')
        self.start('n1')
        command = ['sim', 'client', 'raft.yaml', '--peers', 'peers']
        clients = [subprocess.Popen([*command, 'add x 1'], stdout=subprocess.DEVNULL) for _ in range(6)]
        self.assertEqual([client.wait() for client in clients], [0] * 6)
        with subprocess.Popen([*command, '--node', 'c1'], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as first:
            print('read x', file=first.stdin, flush=True)
            self.assertEqual(first.stdout.readline().split()[:2], ['ok', '6'])
            self.fails([*command, '--node', 'c1', 'read x'], 64, 'another client is running as c1')

    def test_clients_on_other_machines_may_have_the_same_name(self):
        Path('peers').write_text(f'n1 {self.host}:17041\n')
        for protocol, workload, update, total in [('raft', 'register', 'write x {}', 4), ('gossip', 'counter', 'add x {}', 10)]:
            Path('raft.yaml').write_text(
                f'sim: 1\nnodes: {{count: 1, run: {protocol}}}\nworkload: {{kind: {workload}}}\nclients: {{timeout: 60s}}\n')
            server = self.start('n1')
            for value in range(1, 5):
                os.environ['XDG_STATE_HOME'] = os.path.abspath(f'{protocol}{value}')
                self.assertEqual(self.client('--node', 'c1', update.format(value)), ['ok'])
            self.assertEqual(self.client('read x'), [f'ok {total}'])
            self.stop(server, stop=signal.SIGTERM)
            shutil.rmtree('n1')

    def test_a_session_of_an_earlier_cluster_is_refused(self):
        Path('raft.yaml').write_text('sim: 1\nnodes: {count: 1, run: raft}\nclients: {timeout: 60s}\n')
        Path('peers').write_text(f'n1 {self.host}:17041\n')
        server = self.start('n1')
        with subprocess.Popen(['sim', 'client', 'raft.yaml', '--peers', 'peers'],
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as old:
            def ask(request):
                print(request, file=old.stdin, flush=True)
                return old.stdout.readline().split(' @')[0].strip()

            self.assertEqual(ask('write x 1'), 'ok')
            self.stop(server, stop=signal.SIGTERM)
            shutil.rmtree('n1')
            self.start('n1')
            self.assertEqual(self.client('write y 1', 'write y 2'), ['ok', 'ok'])  # registers at the same index
            self.assertEqual([ask('write x 2'), ask('write x 3'), ask('read x')], ['unknown session expired', 'ok', 'ok 3'])

    def test_an_io_error_stops_the_server(self):
        def limit_file_size():
            signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
            resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0))

        server = self.start('n1')
        self.stop(server, stop=signal.SIGTERM)
        self.fails(self.command('n1'), 3, 'File too large', preexec_fn=limit_file_size)  # its first vote

    def test_errors_at_the_start(self):
        server = self.start('n1')
        self.fails(self.command('n1', 'other'), 3, 'error[SRV002]: cannot listen on')
        self.fails(self.command('n2', 'n1'), 3, 'another process is using the data directory')
        self.stop(server, stop=signal.SIGTERM)
        self.fails(self.command('n2', 'n1'), 3, 'holds the files of raft node n1')
        self.fails(self.command('n2', '.'), 3, 'holds the files of another program')
        Path('alone').write_text(f'n1 {self.host}:17041\n')
        self.fails('sim serve raft.yaml --set nodes.count=1 --node n1 --peers alone --data n1'.split(), 3,
                   'of the servers n1 n2 n3')
        Path('n1/.owner').write_text('raft node n1 of the servers n1 n2 n3\n')  # as the first format recorded it
        self.fails(self.command('n1'), 3, 'has format 1, but this program reads format')
        self.fails(self.command('n4'), 64, 'there is no server n4; the servers are n1, n2, n3')
        for peers, code, text in [
                ('n1 7001\nn2 seven\n', 65, 'peers:2: expected a name and an address'),
                ('n1 7001\n\nn2 7001\n', 65, 'peers:3: n1 at 127.0.0.1:7001 is already listed'),
                ('n1 7001 region=a\n', 65, 'peers:1: expected group=NAME, zone=NAME or rack=NAME'),
                ('n1 7001\nn2 7002\n', 65, 'no line gives the address of n3'),
                ('n1 192.0.2.1:7001\nn2 7002\nn3 7003\n', 3, '192.0.2.1:7001 is not on loopback')]:
            Path('peers').write_text(peers)
            self.fails(self.command('n1'), code, text)

    def test_listening_beyond_loopback_needs_a_flag(self):
        command = [*self.command('n1'), '--listen', '192.0.2.1:7001']  # no machine has this address
        self.fails(command, 3, 'on a trusted network, --insecure')
        self.fails([*command, '--insecure'], 3, 'cannot listen on 192.0.2.1:7001')

    def test_a_variant_is_served_with_a_warning(self):
        self.start('n1', '--set', 'nodes.variant=vote_without_sync')
        self.await_log('n1', 'DO NOT USE THIS SERVER FOR REAL DATA')
        self.await_log('n1', 'a term has two leaders')


class TlsTest(ClusterTest):
    def setUp(self):
        super().setUp()
        issue('ca', 'authority', issuer=None)
        issue('other_ca', 'authority', issuer=None)
        issue('n1', 'host', 'subjectAltName=DNS:host.example,DNS:n1')
        for name in ('n2', 'n3', 'c1'):
            issue(name, name)

    def context(self, side, file):
        context = ssl.SSLContext(side)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        if file:
            context.load_cert_chain(f'{file}.crt', f'{file}.key')
        return context

    def connect_with(self, file):
        connection = self.enterContext(socket.create_connection((self.host, 17041), timeout=120))
        return self.enterContext(self.context(ssl.PROTOCOL_TLS_CLIENT, file).wrap_socket(connection))

    def hello_of(self, first, count=1):
        """Returns the handshake of n1, changed to other node ids."""
        with self.connect_with('c1').makefile('rb') as stream:
            length, _ = struct.unpack('<II', stream.read(8))
            return frame(as_nodes(stream.read(length), first, count))

    def test_a_cluster_serves_over_tls(self):
        for node in ('n1', 'n2'):
            self.start(node, *credentials(node))
        key = 'x' * 100_000  # several TLS records
        self.assertEqual(self.client(*credentials('c1'), f'write {key} 1', f'read {key}'), ['ok', 'ok 1'])

    def test_a_peer_without_a_trusted_certificate_gets_no_data(self):
        self.start('n1', *credentials('n1'))
        issue('foreign', 'n2', issuer='other_ca')
        for file, reason in [(None, 'peer did not return a certificate'), ('foreign', 'certificate is not trusted')]:
            with self.assertRaises((ssl.SSLError, ConnectionError)):
                self.connect_with(file).recv(1)
            self.await_log('n1', reason)

    def test_a_peer_runs_only_the_nodes_that_its_certificate_names(self):
        self.start('n1', *credentials('n1'))
        issue('wildcard', 'n2', 'subjectAltName=DNS:*,DNS:N2')  # DNS names hide the common name
        for file, first, count, reason in [
                ('n3', 1, 1, 'claims to be n2, but its certificate is for "n3"'),
                ('c1', 2, 1, 'claims to be n3, but its certificate is for "c1"'),
                ('c1', 3, 2, 'claims to be c2, but its certificate is for "c1"'),
                ('wildcard', 1, 1, 'claims to be n2, but its certificate is for "*", "N2"')]:
            hello = self.hello_of(first, count)
            connection = self.connect_with(file)
            connection.sendall(hello)
            while connection.recv(4096):
                pass
            self.await_log('n1', reason)

    def test_a_server_with_the_certificate_of_another_gets_no_message(self):
        self.start('n1', *credentials('n1'))
        hello = self.hello_of(1)
        listener = self.enterContext(socket.create_server((self.host, 17042)))
        listener.settimeout(120)
        connection = self.context(ssl.PROTOCOL_TLS_SERVER, 'n3').wrap_socket(listener.accept()[0], server_side=True)
        with connection, connection.makefile('rb') as stream:
            connection.sendall(hello)
            received = stream.read()
            if received:  # at most its handshake
                self.assertEqual(len(received), 8 + struct.unpack_from('<I', received)[0])
        self.await_log('n1', 'claims to be n2, but its certificate is for "n3"')

    def test_both_sides_report_that_only_one_uses_tls(self):
        self.start('n1', *credentials('n1'))
        self.start('n2')
        self.await_log('n1', '17042: the peer does not use TLS')
        self.await_log('n2', '17041: the peer uses TLS, but this process has no certificate')

    def test_unusable_credentials_are_refused_at_the_start(self):
        issue('foreign', 'n1', issuer='other_ca')
        issue('can_sign', 'n1', issuer=None)
        issue('client_only', 'n1', 'extendedKeyUsage=clientAuth')
        subprocess.run('openssl genpkey -algorithm ed448 -out ed448.key'.split(), check=True)
        subprocess.run('openssl pkey -in n1.key -aes128 -passout pass:secret -out locked.key'.split(), check=True)
        with_key = lambda key: ['--cert', 'n1.crt', '--key', key, '--cacert', 'ca.crt']
        for flags, code, text in [
                (credentials('n2'), 65, 'n2.crt is a certificate for "n2"'),
                (credentials('foreign'), 65, 'would refuse this certificate'),
                (credentials('client_only'), 65, 'purpose'),
                (credentials('can_sign'), 65, 'could issue certificates for other nodes'),
                (credentials('absent'), 66, 'cannot read absent.crt'),
                (with_key('n2.key'), 65, 'n2.key: expected the unencrypted private key'),
                (with_key('ed448.key'), 65, 'ed448.key: expected the unencrypted private key'),
                (with_key('locked.key'), 65, 'locked.key: expected the unencrypted private key'),
                (credentials('n1')[:4], 64, '--cacert FILE is required'),
                ([*credentials('n1'), '--insecure'], 64, '--insecure has no effect with TLS')]:
            self.fails([*self.command('n1'), *flags], code, text)
        self.assertFalse(Path('n1').exists())
        self.fails(['sim', 'client', 'raft.yaml', '--peers', 'peers', '--node', 'c2', *credentials('c1'), 'read x'],
                   65, 'c1.crt is a certificate for "c1"')


if __name__ == '__main__':
    unittest.main()
