#!/usr/bin/python3
"""known_bugs.py [OPTION...] [BUG...]: measures the processor time that `sim fuzz` needs to find published bugs in real releases.

For each bug, it installs the affected release, and fuzzes the one bundled scenario of that server without any further option.
With --controls, it does the same with the release that has the fix, where nothing should be found. The fuzzer knows nothing
about the bugs: this script only recognizes their symptoms in its output. The time is the task clock of all processes, from the
start of `sim` to the first run with that symptom. Other violations are listed too.

Releases come from Debian and conda-forge, and are kept in ~/.cache/ordeal/releases. Requires apt, micromamba and perf.
"""
import argparse
import collections
import json
import os
import pathlib
import signal
import subprocess
import tempfile

SCENARIOS = pathlib.Path(__file__).resolve().parents[2] / 'scenarios' / 'real'
RELEASES = pathlib.Path(os.environ.get('XDG_CACHE_HOME', pathlib.Path.home() / '.cache')) / 'ordeal' / 'releases'

# `source` is a suite of Debian, or conda-forge.
Release = collections.namedtuple('Release', 'package version source')
ETCD_3_4_16 = Release('etcd', '3.4.16', 'conda-forge')
ETCD_3_4_23 = Release('etcd-server', '3.4.23', 'bookworm')
ETCD_3_5_16 = Release('etcd-server', '3.5.16', 'trixie')
ETCD_3_5_30 = Release('etcd-server', '3.5.30', 'sid')
NATS_2_9_10 = Release('nats-server', '2.9.10', 'bookworm')
NATS_2_10_27 = Release('nats-server', '2.10.27', 'trixie')
NATS_2_15_1 = Release('nats-server', '2.15.1', 'sid')
POSTGRES_12_3 = Release('postgresql', '12.3', 'conda-forge')
POSTGRES_13_2 = Release('postgresql', '13.2', 'conda-forge')

# A run has the symptom if it violates one of `checks`, with all of `needs` and none of `without`. Those are kinds of fault,
# or settings.
Bug = collections.namedtuple('Bug', 'scenario affected fixed checks needs without', defaults=((), ()))
BUGS = {
    'etcd-14370': Bug('etcd', ETCD_3_4_16, ETCD_3_4_23, ('linearizable', 'strict-serializable', 'WCH005', 'WCH007'), ('crash',)),
    'etcd-18089': Bug('etcd', ETCD_3_4_23, ETCD_3_5_30, ('WCH001',), ('operate',), ('watch: progress',)),
    'etcd-15220': Bug('etcd', ETCD_3_4_23, ETCD_3_5_30, ('WCH003',), ('watch: progress',)),
    'etcd-20418': Bug('etcd', ETCD_3_5_16, ETCD_3_5_30, ('linearizable',), ('pause',)),
    'nats-deposed-leader': Bug('nats', NATS_2_9_10, NATS_2_10_27, ('replicas-agree', 'set'), (), ('crash', 'bit_flip')),
    'nats-7549': Bug('nats', NATS_2_15_1, None, ('set',), ('bit_flip',)),
    'postgres-g2-item': Bug('postgres', POSTGRES_12_3, POSTGRES_13_2, ('strict-serializable',)),
}


def unpack_debian_package(release, folder):
    """Downloads the package with a private list of sources, so that the machine's own packages do not change."""
    mirror = subprocess.check_output(['apt-get', 'indextargets', '--format', '$(REPO_URI)', 'Created-By: Packages',
                                      'Origin: Debian', 'Label: Debian'], text=True).split()[0]
    with tempfile.TemporaryDirectory() as work:
        pathlib.Path(work, 'lists', 'partial').mkdir(parents=True)
        pathlib.Path(work, 'sources.list').write_text(f'deb {mirror} {release.source} main\n')
        apt = ['apt-get', '-qq', f'-oDir::Etc::SourceList={work}/sources.list', '-oDir::Etc::SourceParts=-',
               f'-oDir::State::Lists={work}/lists', f'-oDir::Cache={work}', '-oAPT::Sandbox::User=root']
        subprocess.run(apt + ['update'], check=True)
        subprocess.run(apt + ['download', release.package], cwd=work, check=True)
        package, = pathlib.Path(work).glob('*.deb')
        if not package.name.startswith(f'{release.package}_{release.version}-'):
            raise SystemExit(f'{release.source} now has {package.name}, and no longer {release.version}')
        subprocess.run(['dpkg', '-x', package, folder], check=True)


def install(release):
    """Returns the folders with the programs of the release."""
    folder = RELEASES / f'{release.package}-{release.version}'
    if not (folder / 'installed').exists():
        RELEASES.mkdir(parents=True, exist_ok=True)
        if release.source == 'conda-forge':
            subprocess.run(['micromamba', 'create', '-qy', '-p', folder, '-c', 'conda-forge',
                            f'{release.package}={release.version}'], check=True, stdout=subprocess.DEVNULL)
        else:
            unpack_debian_package(release, folder)
        (folder / 'installed').touch()
    return [str(folder / each) for each in ('bin', 'usr/bin', 'usr/sbin') if (folder / each).is_dir()]


def violations_in(run):
    return {name for check in run['checks'] if check['verdict'] == 'violation' for name in (check['name'], check.get('code'))}


def has_symptom(bug, run):
    kinds = {fault['kind'] for fault in run['faults']}
    kinds.update(*(each['lines'][0].split(', ') for each in run.get('diagnostics', []) if each['title'] == 'Settings'))
    return violations_in(run) & set(bug.checks) and kinds >= set(bug.needs) and not kinds & set(bug.without)


def fuzz(bug, release, options):
    """Returns a line about one search, which ends at the first run with the bug's symptom."""
    environment = {**os.environ, 'PATH': ':'.join(install(release) + [os.environ['PATH']])}
    verdicts, others, found = collections.Counter(), collections.defaultdict(list), None
    with tempfile.TemporaryDirectory() as work:
        search = subprocess.Popen(
            ['perf', 'stat', '-x,', '-e', 'task-clock', '-o', 'clock', 'sim', 'fuzz', SCENARIOS / f'{bug.scenario}.yaml',
             '--seeds', f'{options.first_seed}..{options.first_seed + 10**6}', '--for', f'{options.seconds}s', '--jobs', '1',
             '--keep', 'none', '--format', 'jsonl', '--progress', 'none'],
            cwd=work, env=environment, stdout=subprocess.PIPE, text=True, start_new_session=True)
        for line in search.stdout:
            run = json.loads(line)
            if found is not None:
                continue
            verdicts[run['verdict']] += 1
            if has_symptom(bug, run):
                found = run['seed']
                os.killpg(search.pid, signal.SIGINT)
            elif run['verdict'] in ('violation', 'broken'):
                others[run.get('title', '')[:60]].append(run['seed'])
        search.wait()
        if not verdicts:
            raise SystemExit(f'sim fuzz ran no seed of {bug.scenario}.yaml')
        seconds = float(pathlib.Path(work, 'clock').read_text().strip().splitlines()[-1].split(',')[0]) / 1000
    outcome = 'not found' if found is None else f'found at seed {found}'
    return (f'{release.package} {release.version}: {outcome} after {seconds:.0f} s and {sum(verdicts.values())} runs '
            f'({verdicts["inconclusive"]} inconclusive)' +
            ''.join(f'\n    also {title}: seeds {seeds[:5]}' for title, seeds in others.items()))


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument('bugs', nargs='*', metavar='BUG', help=', '.join(BUGS))
    parser.add_argument('--seconds', type=int, default=600, help='the limit of each search')
    parser.add_argument('--first-seed', type=int, default=1)
    parser.add_argument('--controls', action='store_true', help='fuzz the fixed releases instead')
    parser.add_argument('--install', action='store_true', help='only install the releases')
    options = parser.parse_args()
    if unknown := set(options.bugs) - set(BUGS):
        parser.error(f'unknown bugs {sorted(unknown)}; there are {", ".join(BUGS)}')
    for name in options.bugs or BUGS:
        release = BUGS[name].fixed if options.controls else BUGS[name].affected
        if release:
            print(f'{name:20}', ':'.join(install(release)) if options.install else fuzz(BUGS[name], release, options), flush=True)


if __name__ == '__main__':
    main()
