#!/usr/bin/env python3
"""Damages the data directory of a real server at random, and checks that no acknowledged write is lost. Uses `sim` on PATH.

ORDEAL_TEST_SCALE multiplies the number of damages; 50 gives 1,000 for Raft. ORDEAL_TEST_SEED selects them.
"""
import collections
import contextlib
import itertools
import os
import random
import shutil
import signal
import subprocess
import time
import unittest
from pathlib import Path

from serve import ClusterTest

SCALE = int(os.environ.get('ORDEAL_TEST_SCALE', 1))
NODES = ['n1', 'n2', 'n3']
KEYS = range(1, 41)


def damage(directory, rng):
    """Damages one file of `directory`, and returns a description."""
    path = rng.choice([file for file in sorted(Path(directory).iterdir()) if file.stat().st_size > 0
                       for _ in range(1 if file.name.startswith('.') else 4)])
    data = path.read_bytes()
    begin = rng.choice([rng.randrange(len(data)), len(data) - 1 - rng.randrange(min(len(data), 64))])
    end = min(len(data), begin + rng.choice([1, 8, 64, 512, 4096]))
    foreign = rng.choice([Path('n3', path.name), rng.choice(sorted(Path(directory).iterdir()))])
    damages = {
        'flip': data[:begin] + bytes([data[begin] ^ 1 << rng.randrange(8)]) + data[begin + 1:],
        'zero': data[:begin] + bytes(end - begin) + data[end:],
        'overwrite': data[:begin] + rng.randbytes(end - begin) + data[end:],
        'cut': data[:begin] + data[end:],
        'truncate': data[:begin],
        'empty': b'',
        'extend': data + rng.randbytes(end - begin),
        'replace': foreign.read_bytes() if foreign.exists() else b'',
        'delete': None}
    kind = rng.choice(sorted(damages))
    path.unlink() if kind == 'delete' else path.write_bytes(damages[kind])
    return f'{kind} {path} at {begin}..{end} of {len(data)}'


def contents(directory):
    return {file.name: file.read_bytes() for file in Path(directory).iterdir()}


class DamageTest(ClusterTest):
    def setUp(self):
        super().setUp()
        self.rng = random.Random(os.environ.get('ORDEAL_TEST_SEED', '1'))

    @contextlib.contextmanager
    def running(self, *nodes, stop=signal.SIGKILL):
        """Yields the processes of `nodes`, without waiting for them."""
        with contextlib.ExitStack() as stack:
            servers = []
            for node in nodes:
                log = stack.enter_context(open(f'{node}.log', 'w'))
                servers.append(stack.enter_context(subprocess.Popen(self.command(node), stderr=log)))
                stack.callback(servers[-1].send_signal, stop)
            yield servers

    def write(self, keys):
        self.assertEqual(self.client(*(f'write k{key} {key}' for key in keys)), ['ok'] * len(keys))

    def check_keys(self, description):
        self.assertEqual(self.client(*(f'read k{key}' for key in KEYS)), [f'ok {key}' for key in KEYS], description)

    def damaged_copies(self, nodes, count):
        """Yields a description of each of `count` damages to n1, after restoring the directories of `nodes`."""
        saved = {node: contents(node) for node in nodes}
        for _ in range(count):
            for node, files in saved.items():
                shutil.rmtree(node)
                os.mkdir(node)
                for name, data in files.items():
                    Path(node, name).write_bytes(data)
            yield damage('n1', self.rng)
        for node in nodes:
            shutil.rmtree(node)

    def check_refusal(self, server, before, description):
        self.assertEqual(server.wait(), 3, description)
        self.assertRegex(Path('n1.log').read_text(), r'error\[SRV003\]: .*n1', description)
        self.assertEqual(contents('n1'), before, description)

    def test_raft_repairs_or_refuses(self):
        outcomes = collections.Counter()
        for snapshot_every, stop in [(1000, signal.SIGTERM), (1000, signal.SIGKILL), (7, signal.SIGTERM), (12, signal.SIGKILL)]:
            Path('raft.yaml').write_text(f'''sim: 1
nodes: {{count: 3, run: raft, settings: {{election_timeout: 40ms..80ms, heartbeat: 10ms, snapshot_every: {snapshot_every}}}}}
clients: {{timeout: 60s}}
''')
            with self.running('n1', 'n3', stop=stop):
                self.write(KEYS[:3])
            with self.running('n1', 'n2', stop=stop):
                self.write(KEYS[3:])
            for description in self.damaged_copies(NODES, 5 * SCALE):
                before = contents('n1')
                with self.running('n1', 'n3') as (n1, _):
                    time.sleep(0.3)  # Lets n1 elect n3, which lacks most writes, if it is going to.
                    with self.running('n2'):
                        self.check_keys(description)
                        deadline = time.monotonic() + 120
                        while n1.poll() is None and ('became' not in Path('n1.log').read_text() or list(Path('n1').glob('*.damaged.*'))):
                            self.assertLess(time.monotonic(), deadline, f'not repaired: {description}')
                            time.sleep(0.01)
                    if n1.poll() is not None:
                        self.check_refusal(n1, before, description)
                    log = Path('n1.log').read_text()
                    outcomes['refused' if 'SRV003' in log else 'repaired' if 'repairing' in log else 'harmless'] += 1
        print(dict(outcomes))
        self.assertGreater(outcomes['repaired'], outcomes['harmless'])

    def await_meeting(self, *nodes):
        for before, node in itertools.combinations(nodes, 2):
            self.await_log(node, f'connected to {before}')

    def run_all(self, keys):
        """Writes `keys` while all servers run and know each other."""
        servers = [self.start(node) for node in NODES]
        self.await_meeting(*NODES)
        self.write(keys)
        self.stop(*servers, stop=signal.SIGTERM)

    def test_a_replaced_directory_is_refused(self):
        self.run_all([99])
        for node in NODES:
            os.rename(node, f'{node}.foreign')
        self.run_all(KEYS[:3])
        shutil.copytree('n1', 'n1.older')
        self.run_all(KEYS[3:])
        os.rename('n1', 'n1.current')
        os.mkdir('n1.empty')
        peers = [self.start(node) for node in ('n2', 'n3')]
        for kind, text in [('empty', 'was emptied'), ('older', 'an older copy'), ('foreign', 'belongs to another cluster')]:
            for _ in range(3):  # Restarts must not make up for the lost generations.
                self.fails(self.command('n1', f'n1.{kind}'), 3, text)
            self.assertEqual([peer.poll() for peer in peers], [None, None])
            self.check_keys(kind)
        peers[1].kill()
        os.rename('n1.current', 'n1')
        self.start('n1')
        self.check_keys('current')

    def test_a_copy_of_a_running_server_is_refused(self):
        # With snapshots, the files also shrink. The servers of abd exchange no messages, so only a shutdown announces the last writes at once.
        for protocol, stop in [('raft', signal.SIGKILL), ('raft, settings: {snapshot_every: 2}', signal.SIGKILL), ('abd', signal.SIGTERM)]:
            Path('raft.yaml').write_text(f'sim: 1\nnodes: {{count: 3, run: {protocol}}}\nclients: {{timeout: 60s}}\n')
            servers = [self.start(node) for node in NODES]
            self.await_meeting(*NODES)
            self.write(KEYS[:3])
            servers[0].send_signal(signal.SIGSTOP)
            os.waitpid(servers[0].pid, os.WUNTRACED)
            shutil.copytree('n1', 'n1.older')
            servers[0].send_signal(signal.SIGCONT)
            self.stop(servers[2])
            self.write(KEYS[3:])  # Only n1 and n2 have these.
            self.stop(*servers, stop=stop)
            peers = [self.start(node) for node in ('n2', 'n3')]
            for _ in range(2):
                self.fails(self.command('n1', 'n1.older'), 3, 'an older copy')
            self.check_keys(protocol)
            self.stop(*peers)
            for directory in (*NODES, 'n1.older'):
                shutil.rmtree(directory)

    def test_a_reset_manifest_is_not_an_older_copy(self):
        self.run_all(KEYS)
        Path('n1/.manifest').write_text('reset\n')
        vote = Path('n1/vote').read_bytes()
        Path('n1/vote').write_bytes(b'x' * len(vote))
        self.fails(self.command('n1'), 3, 'vote')  # The reset must outlast this start.
        Path('n1/vote').write_bytes(vote)
        for _ in range(2):
            with self.running('n1', 'n2'):
                self.check_keys('reset')

    def test_stale_generations_stop_no_other_server(self):
        self.run_all(KEYS[:3])
        stale = Path('n2/.generations').read_bytes()
        self.run_all(KEYS[3:])
        Path('n2/.generations').write_bytes(stale)
        peers = [self.start(node) for node in ('n1', 'n3')]
        self.fails(self.command('n2'), 3, 'an older copy')
        self.check_keys('stale')
        self.assertEqual([peer.poll() for peer in peers], [None, None])

    def test_the_manifest_of_another_server_is_refused(self):
        self.run_all(KEYS[:3])
        shutil.copy('n2/.manifest', 'n1')
        self.fails(self.command('n1'), 3, '.manifest is damaged at offset 0')

    def test_an_empty_directory_rejoins_on_request(self):
        self.run_all(KEYS)
        shutil.rmtree('n1')
        peers = [self.start(node) for node in ('n2', 'n3')]
        self.write([98])  # Otherwise the empty n1 may elect a peer that lacks the last key.
        server = self.start('n1', '--rejoin')
        self.await_log('n1', 'even if it has lost acknowledged writes')
        self.await_meeting('n2', 'n3', 'n1')
        self.write([99])
        self.stop(server, peers[1])
        self.start('n1')
        self.check_keys('rejoined')

    def test_a_rejoining_server_still_checks_its_peers(self):
        self.run_all([99])
        os.rename('n1', 'n1.foreign')
        for node in ('n2', 'n3'):
            shutil.rmtree(node)
        self.run_all(KEYS)
        peer = self.start('n2', '--rejoin')
        self.fails(self.command('n1', 'n1.empty'), 3, 'was emptied')
        self.stop(peer)
        peers = [self.start(node) for node in ('n2', 'n3')]
        os.rename('n1', 'n1.current')
        os.rename('n1.foreign', 'n1')
        self.start('n1', '--rejoin')
        self.await_log('n2', 'n1 has known this server with other data')
        self.check_keys('foreign')
        self.assertEqual([peer.poll() for peer in peers], [None, None])

    def test_a_file_of_another_cluster_is_damaged(self):
        Path('raft.yaml').write_text('sim: 1\nnodes: {count: 3, run: raft}\nclients: {timeout: 60s}\n')
        self.run_all([99] * 100)
        for node in NODES:
            os.rename(node, f'{node}.foreign')
        self.run_all(KEYS)
        shutil.copy('n1.foreign/log', 'n1')
        with self.running(*NODES):
            self.await_log('n1', 'repairing it')
            self.check_keys('foreign log')
        owner = Path('n1/.owner').read_text()
        for replacement in (Path('n1.foreign/.owner').read_text(), ''):
            Path('n1/.owner').write_text(replacement)
            self.fails(self.command('n1'), 3, owner.split()[-1])  # The message gives the right id.
        self.fails(self.command('n2', 'n1'), 3, 'do not reset the manifest')

    def test_a_spare_server_of_another_cluster_stops_no_other(self):
        self.run_all([99])
        for node in ('n1', 'n2'):
            shutil.rmtree(node)
        servers = [self.start(node) for node in ('n1', 'n2')]
        self.write(KEYS)
        self.start('n3')
        for node in ('n1', 'n2'):
            self.await_log(node, 'n3 has known this server with other data; check both')
        self.check_keys('spare')
        self.assertEqual([server.poll() for server in servers], [None, None])

    def test_a_server_without_peers_refuses(self):
        Path('peers').write_text(f'n1 {self.host}:17041\n')
        for protocol in ('raft', 'abd', 'paxos', 'paxos, settings: {snapshot_every: 8}'):
            Path('raft.yaml').write_text(f'sim: 1\nnodes: {{count: 1, run: {protocol}}}\nclients: {{timeout: 60s}}\n')
            with self.running('n1'):
                self.write(KEYS)
            for description in self.damaged_copies(['n1'], 5 * SCALE):
                before = contents('n1')
                with self.running('n1') as (n1,), subprocess.Popen(
                        ['sim', 'client', 'raft.yaml', '--peers', 'peers', 'read k1'], stdout=subprocess.DEVNULL) as probe:
                    while n1.poll() is None and probe.poll() is None:
                        time.sleep(0.01)
                    probe.kill()
                    self.check_keys(description) if n1.poll() is None else self.check_refusal(n1, before, description)


if __name__ == '__main__':
    unittest.main()
