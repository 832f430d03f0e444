#!/usr/bin/python3
"""known_bugs.py [OPTION...] [RELEASE...]: measures the processor time that `sim fuzz` needs to find published bugs in real releases.

It installs each release, and fuzzes the one bundled scenario of that server without any further option. The fuzzer knows nothing
about the bugs: this script only recognizes their symptoms in its output. A search ends when it has found all of the release's
bugs, or at the time limit. Releases without a bug are controls, or the newest that can be installed. Times are the task clock of
all processes since the start of `sim`. Other violations are listed too.

Releases come from Debian and conda-forge, and are kept in ~/.cache/ordeal/releases. Requires apt, micromamba and perf.
"""
import argparse
import collections
import json
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile

SCENARIOS = pathlib.Path(__file__).resolve().parents[2] / 'scenarios' / 'real'
CACHE = pathlib.Path(os.environ.get('XDG_CACHE_HOME', pathlib.Path.home() / '.cache')) / 'ordeal' / 'releases'

# A run has the symptom if it violates one of `checks`, with all of `needs` and none of `without`. Those are kinds of fault,
# or settings.
Symptom = collections.namedtuple('Symptom', 'checks needs without', defaults=((), ()))
STALE = ('linearizable', 'strict-serializable')
BUGS = {
    'etcd 14370': Symptom(STALE + ('WCH005', 'WCH007'), ('crash',), ('pause',)),
    'etcd 15220': Symptom(('WCH003',), ('watch: progress',)),
    'etcd 18089': Symptom(('WCH001',), ('operate',), ('watch: progress',)),
    'etcd 19179': Symptom(('WCH001',), ('operate',), ('watch: progress',)),
    'etcd 20221': Symptom(('WCH002',), (), ('watch: progress',)),
    'etcd 20418': Symptom(STALE, ('pause',)),
    'NATS deposed leader': Symptom(('replicas-agree', 'SET001'), (), ('crash', 'bit_flip')),
    'NATS 7549': Symptom(('replicas-agree', 'SET001'), ('bit_flip',)),
    'PostgreSQL G2-item': Symptom(('strict-serializable',)),
    'ZooKeeper 4352': Symptom(('linearizable', 'replicas-agree'), ('operate',)),
}

# `source` is a suite of Debian, or conda-forge.
Release = collections.namedtuple('Release', 'scenario package version source bugs', defaults=((),))
RELEASES = {f'{each.scenario}-{each.version}': each for each in (
    Release('etcd', 'etcd', '3.4.16', 'conda-forge', ('etcd 14370',)),
    Release('etcd', 'etcd-server', '3.4.23', 'bookworm', ('etcd 15220', 'etcd 18089')),
    Release('etcd', 'etcd-server', '3.5.16', 'trixie', ('etcd 19179', 'etcd 20221', 'etcd 20418')),
    Release('etcd', 'etcd-server', '3.5.30', 'sid'),
    Release('nats', 'nats-server', '2.9.10', 'bookworm', ('NATS deposed leader',)),
    Release('nats', 'nats-server', '2.10.27', 'trixie'),
    Release('nats', 'nats-server', '2.15.1', 'sid', ('NATS 7549',)),
    Release('postgres', 'postgresql', '12.3', 'conda-forge', ('PostgreSQL G2-item',)),
    Release('postgres', 'postgresql', '13.2', 'conda-forge'),
    Release('postgres', 'postgresql', '18.6', 'conda-forge'),
    Release('zookeeper', 'libzookeeper-java', '3.8.0', 'bookworm', ('ZooKeeper 4352',)),
    Release('zookeeper', 'libzookeeper-java', '3.9.6', 'sid'),
)}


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
    folder = CACHE / f'{release.package}-{release.version}'
    if not (folder / 'installed').exists():
        CACHE.mkdir(parents=True, exist_ok=True)
        if release.source == 'conda-forge':
            subprocess.run(['micromamba', 'create', '-qy', '-p', folder, '-c', 'conda-forge',
                            f'{release.package}={release.version}'], check=True, stdout=subprocess.DEVNULL)
        else:
            unpack_debian_package(release, folder)
        (folder / 'installed').touch()
    return [str(folder / each) for each in ('bin', 'usr/bin', 'usr/sbin') if (folder / each).is_dir()]


def violations_in(run):
    return {name for check in run['checks'] if check['verdict'] == 'violation' for name in (check['name'], check.get('code'))}


def has_symptom(run, symptom):
    kinds = {fault['kind'] for fault in run['faults']}
    kinds.update(*(each['lines'][0].split(', ') for each in run.get('diagnostics', []) if each['title'] == 'Settings'))
    return violations_in(run) & set(symptom.checks) and kinds >= set(symptom.needs) and not kinds & set(symptom.without)


def task_clock(path):
    """Returns the sum of the intervals that perf has written so far, in seconds."""
    rows = (line.split(',') for line in path.read_text().splitlines() if 'task-clock' in line)
    return sum(float(row[1]) for row in rows if row[1][0].isdigit()) / 1000


def fuzz(name, options):
    """Searches one release, and prints the results."""
    release = RELEASES[name]
    path = ':'.join(install(release) + [os.environ['PATH']])  # perf would add a folder, and thereby change the runs.
    jars = ':'.join(map(str, sorted(CACHE.glob(f'{release.package}-{release.version}/usr/share/java/zookeeper*[0-9].jar'), reverse=True)))
    class_path = ['--set', f'nodes.1.env.CLASSPATH=/usr/share/java/slf4j-simple.jar:{jars}'] if jars else []
    verdicts, others, missing, is_over = collections.Counter(), collections.defaultdict(list), list(release.bugs), False
    coverage = collections.Counter()
    with tempfile.TemporaryDirectory() as work:
        clock = pathlib.Path(work, 'clock')
        search = subprocess.Popen(
            ['perf', 'stat', '-x,', '-I', '500', '-e', 'task-clock', '-o', clock, 'env', f'PATH={path}', 'sim', 'fuzz',
             SCENARIOS / f'{release.scenario}.yaml', '--seeds', f'{options.first_seed}..{options.first_seed + 10**6}',
             '--jobs', '1', '--keep', 'none', '--format', 'jsonl', '--progress', 'none', *class_path],
            cwd=work, stdout=subprocess.PIPE, text=True, start_new_session=True)
        for line in search.stdout:
            if is_over:
                continue
            run, seconds = json.loads(line), task_clock(clock)
            verdicts[run['verdict']] += 1
            coverage.update({kind: len(run.get('coverage', {}).get(kind, ())) for kind in ('functions', 'log patterns')})
            for warning in run.get('warnings', []):
                if warning['code'] in ('EVD044', 'EVD045'):
                    others[f"{warning['code']}: {warning['text']}"[:120]].append(run['seed'])
            matches = [bug for bug in release.bugs if has_symptom(run, BUGS[bug])]
            for bug in sorted(set(matches) & set(missing)):
                missing.remove(bug)
                print(f'{name}: found {bug} at seed {run["seed"]} after {seconds:.0f} s: {run["title"]}', flush=True)
            if not matches and run['verdict'] != 'pass':
                others[f'{run["verdict"]}, {run.get("title", "")[:70]}'].append(run['seed'])
            is_over = seconds >= options.seconds or (release.bugs and not missing and not options.keep_going)
            if is_over:
                os.killpg(search.pid, signal.SIGINT)
        search.wait()
    if not is_over:
        raise SystemExit(f'{name}: sim fuzz has ended early')
    print(f'{name}: {sum(verdicts.values())} runs in {seconds:.0f} s, {verdicts["inconclusive"]} inconclusive',
          f'reached {coverage["functions"]} functions and {coverage["log patterns"]} log patterns',
          *(f'not found: {bug}' for bug in missing),
          *(f'{len(seeds)} times {title}: seeds {seeds[:8]}' for title, seeds in others.items()), sep='\n    ', flush=True)


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument('releases', nargs='*', metavar='RELEASE', help=', '.join(RELEASES))
    parser.add_argument('--seconds', type=int, default=600, help='the processor time of each search')
    parser.add_argument('--first-seed', type=int, default=1)
    parser.add_argument('--keep-going', action='store_true', help='search until the time limit even if all bugs are found')
    parser.add_argument('--install', action='store_true', help='only install the releases, and print their folders')
    options = parser.parse_args()
    if unknown := set(options.releases) - set(RELEASES):
        parser.error(f'unknown releases {sorted(unknown)}; there are {", ".join(RELEASES)}')
    if absent := [program for program in ('sim', 'perf', 'micromamba', 'apt-get') if not shutil.which(program)]:
        parser.error(f'not in PATH: {", ".join(absent)}')
    for name in options.releases or RELEASES:
        print(name, ':'.join(install(RELEASES[name]))) if options.install else fuzz(name, options)


if __name__ == '__main__':
    main()
