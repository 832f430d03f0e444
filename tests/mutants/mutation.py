"""Generates one-line mutants of the protocols, and builds many of them into one `sim`. Used by `run` and `fuzz`."""
import hashlib
import os
import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent.parent
FOLDERS = {path.parent.name: path.parent for path in ROOT.glob('protocols/**/spec.cpp')}
# protocols/algorithms/consensus has no scenarios of its own. Its mutants run the scenarios of the protocols that are built on it.
ON_CONSENSUS = sorted(name for name, folder in FOLDERS.items()
                      if any('"protocols/algorithms/consensus/' in path.read_text() for path in folder.glob('*.[ch]pp')))
if ON_CONSENSUS:
    FOLDERS['consensus'] = ROOT / 'protocols/algorithms/consensus'
PROTOCOLS = sorted(FOLDERS)
# Code that describes, observes or uses the protocol is not mutated.
NOT_PROTOCOL = {'client', 'properties', 'oracle', 'blocking', 'spec', 'events', 'facts', 'messages', 'options', 'rules',
                'locks', 'token', 'transfers', 'variants', 'work', 'fuzz_spec', 'api'}
# Also not mutated: trace events, message texts, conditions for broken variants, initial values, setting
# defaults, memory reservations and constructor declarations.
NOT_CHANGED = re.compile(r'.*(\.|->)(emit|note|reached|take_role|reserve)\(|(explicit )?[A-Z]\w*\(|outcome\.(error|served_by) = "|'
                         r'[\w:]+ \w+ = (\d+|true|false|std::chrono::\w+\(\d+\));')

# --- mutants --------------------------------------------------------------------------------------

SWAPS = [(' == ', ' != '), (' != ', ' == '), (' < ', ' <= '), (' <= ', ' < '), (' > ', ' >= '),
         (' >= ', ' > '), (' && ', ' || '), (' || ', ' && '), (' + ', ' - '), (' - ', ' + '),
         (' += ', ' -= '), (' -= ', ' += '), ('++', '--'), ('if (!', 'if ('), ('return !', 'return '),
         ('true', 'false'), ('false', 'true'), ('std::min(', 'std::max('), ('std::max(', 'std::min('),
         ('front()', 'back()'), ('all_of(', 'any_of('), ('any_of(', 'all_of('),
         ('lower_bound(', 'upper_bound('), ('upper_bound(', 'lower_bound(')]
STATEMENT = re.compile(r'(if \(.*\) .*|[\w.:\[\]()*-]+(->[\w.:()]+)*( [-+|]?= .*|\(.*\))|(\+\+|--)\S+);')


class Mutant:
    def __init__(self, file, number, line, mutation, mutated):
        self.file, self.number, self.line = file, number, line.strip()
        self.mutation, self.mutated = mutation, mutated
        self.selector = 0  # 1-based index among all mutants of a run; selects the mutant in `sim`

    def key(self):
        return self.file, self.line, self.mutation

    def rank(self):
        return hashlib.sha256('\n'.join(self.key()).encode()).hexdigest()

    def __str__(self):
        return f'{self.file}:{self.number}: {self.mutation}: {self.line}'


def without_comment(line):
    return re.sub(r'\s*//.*', '', line.rstrip('\n'))


def ends_statement(line):
    return line.strip() == '' or line.strip().endswith((';', '{', '}', ':')) or '//' in line


def without_literals(code):
    return re.sub(r'"[^"]*"|\'.\'', lambda text: '_' * len(text.group()), code)


def mutants_of_line(file, number, line, before):
    """Yields the line with each operator or constant changed, and without its statement."""
    code = without_comment(line)
    hidden = without_literals(code)

    def changed(at, old, new):
        nth = hidden[:at].count(old)
        name = f'{old.strip()} -> {new.strip()}' + (f', number {nth + 1}' if nth else '')
        return Mutant(file, number, line, name, code[:at] + new + code[at + len(old):] + '\n')

    for old, new in SWAPS:
        for match in re.finditer(re.escape(old) if not old.isalpha() else rf'\b{old}\b', hidden):
            yield changed(match.start(), old, new)
    for match in re.finditer(r"(?<![\w.'])\d+(?![\w.'])", hidden):
        yield changed(match.start(), match.group(), str(int(match.group()) + 1))
    if ends_statement(before) and code.count('(') == code.count(')') and STATEMENT.fullmatch(code.strip()):
        yield Mutant(file, number, line, 'removed', '\n')


def mutants_of(protocol, mutate=mutants_of_line, root=ROOT):
    """Returns the mutants that `mutate` makes of the protocol in the checkout `root`, in a fixed pseudorandom order."""
    found = {}
    for path in sorted((root / FOLDERS[protocol].relative_to(ROOT)).rglob('*.[ch]pp')):
        if path.stem in NOT_PROTOCOL or path.stem.endswith('_properties'):
            continue
        file = str(path.relative_to(root))
        lines = path.read_text().splitlines(keepends=True)
        for i, line in enumerate(lines):
            if '.emit(' in lines[statement_around(lines, i).start]:  # an event that spans several lines
                continue
            code = without_comment(line)
            if re.match(r'\s*($|#|BOOST_|template)', code) or NOT_CHANGED.match(code.strip()):
                continue
            for mutant in mutate(file, i + 1, line, lines[i - 1] if i else ''):
                same = 1
                while mutant.key() in found:  # the same line occurs more than once in the file
                    same += 1
                    mutant.mutation = mutant.mutation.split(', line ')[0] + f', line {same}'
                found[mutant.key()] = mutant
    return sorted(found.values(), key=Mutant.rank)


def read_listed(name):
    """Returns the reason for each mutant that the file `name` of this folder lists, by key."""
    blocks = (ROOT / 'tests/mutants' / name).read_text().split('\n\n')
    listed = {}
    for block in blocks:
        lines = [line.strip() for line in block.splitlines() if not line.startswith('#')]
        if len(lines) >= 4:
            listed[lines[0], lines[1], lines[2]] = ' '.join(lines[3:])
    return listed


# --- many mutants in one program ------------------------------------------------------------------

# Compilation dominates the run time, so each line is rewritten to contain all its mutants, and an
# environment variable selects one.
PRELUDE = '#include "mutant.hpp"\n#line 1\n'
PRELUDE_HEADER = """#pragma once
#include <cstdlib>
inline const int kMutant = [] {
  const char* const selector = std::getenv("ORDEAL_MUTANT");
  return selector == nullptr ? 0 : std::atoi(selector);
}();
"""
# Statement patterns. Every second group captures an expression that may differ between mutants.
EXPRESSIONS = [re.compile(pattern) for pattern in [
    r'(\s*(?:\} else )?(?:if|while) \()(.*)(\) \{)',
    r'(\s*for \([^;=]* = )([^;]*)(; )([^;]*)(; )([^;)]*)(\) .*)',
    r'(\s*for \([^;]*; )([^;]*)(; [^;]*\) .*)',
    r'(\s*for \([^;]*; [^;]*; )([^;)]*)(\) .*)',
    r'(.*\breturn )([^;]*)(;(?: \}.*)?)',
    r'(.*\{ )([^;]*)(; \}.*)',
    r'(\s*(?:const |static )*[\w:<>, ]+[&*]? \w+ = )(.*)(;)',
    r'(\s*(?:: )?\w+_[({])(.*)([)}],?(?: \{\}?)?)',
    r'(\s*[?:] )(.*?)([,;)]*)',
]]
DECLARATION = re.compile(r'\s*(const |static |auto |constexpr |(?!return|throw|else)[\w:]+(<.*>)?[&*]? \w+( =|\{|;|\())')
BRACED_DECLARATION = re.compile(r'^(\s*(?:const )?)([A-Z][\w:]*) (\w+)(\{.*\};)$')
# A mutant that skips an infinite loop may reach the end of a function without returning a value, which is undefined behavior.
FLAGS = '-fsanitize=return -fsanitize-undefined-trap-on-error'


def is_balanced(text):
    return all(text.count(left) == text.count(right) for left, right in ['()', '{}', '[]'])


def choice(expression, others):
    for selector, other in others.items():
        if other != expression:
            expression = f'(kMutant == {selector} ? ({other}) : ({expression}))'
    return expression


def merged_as_statements(code, others):
    if not code.endswith(';') or not is_balanced(code) or DECLARATION.match(code):
        return None
    text = '{' + code.strip() + '}'
    for selector, other in others.items():
        text = f'{{ if (kMutant == {selector}) {{{other.strip()}}} else {text} }}'
    return text


def merged_as_expressions(code, others):
    texts = {selector: BRACED_DECLARATION.sub(r'\1\2 \3 = \2\4', text) for selector, text in {0: code, **others}.items()}
    for shape in EXPRESSIONS:
        matches = {selector: shape.fullmatch(text) for selector, text in texts.items()}
        if not all(matches.values()):
            continue
        parts = list(matches.pop(0).groups())
        if any(not is_balanced(part) or re.match(r'[{[]|const |auto |$', part) for part in parts[1::2]):
            continue
        if all(list(match.groups()[::2]) == parts[::2] for match in matches.values()):
            for i in range(1, len(parts), 2):
                parts[i] = choice(parts[i], {selector: match[i + 1] for selector, match in matches.items()})
            return ''.join(parts)
    return None


def merged_as_tokens(code, others):
    token = re.compile(r'\d+|true|false|\+\+[\w.]+')
    tokens = {selector: token.match(code, len(os.path.commonprefix([code, other]))) for selector, other in others.items()}
    if not all(tokens.values()):
        return None
    text = code
    for selector, old in sorted(tokens.items(), key=lambda pair: -pair[1].start()):
        new = others[selector][old.start():len(others[selector]) - (len(code) - old.end())]
        text = f'{text[:old.start()]}(kMutant == {selector} ? {new} : {old[0]}){text[old.end():]}'
    return text


def merged(lines, span, mutants):
    """Returns the span as one line that contains all these mutants, or None if no pattern fits all of them."""

    def joined(mutant=None):
        its = [mutant.mutated if mutant and mutant.number == i + 1 else lines[i] for i in span]
        return ' '.join(without_comment(line).strip() for line in its)

    code, others = joined(), {mutant.selector: joined(mutant) for mutant in mutants}
    if 'std::array<' in code:
        return None  # needed at compile time
    begins = span.start == 0 or ends_statement(lines[span.start - 1])
    return ((begins and merged_as_statements(code, others)) or merged_as_expressions(code, others)
            or merged_as_tokens(code, others))


def statement_around(lines, index):
    first = last = index
    while first > 0 and not ends_statement(lines[first - 1]):
        first -= 1
    while last + 1 < len(lines):
        code = ''.join(map(without_comment, lines[first:last + 1]))
        if code.endswith((';', '{')) and code.count('(') == code.count(')'):
            break
        last += 1
    return range(first, last + 1)


def merged_file(path, mutants):
    """Returns the file's text with as many mutants merged in as possible, and the mutants that could not be merged."""
    lines = path.read_text().splitlines(keepends=True)

    def within(span):
        return [mutant for mutant in mutants if mutant.number - 1 in span]

    spans = {range(mutant.number - 1, mutant.number) for mutant in mutants}
    spans = {span if merged(lines, span, within(span)) else statement_around(lines, span.start) for span in spans}
    result, planted = list(lines), set()
    for span in sorted(spans, key=lambda span: (-len(span), span.start)):
        if not planted.intersection(within(span)) and (text := merged(lines, span, within(span))):
            result[span.start:span.stop] = [text + '\n' * len(span)] + [''] * (len(span) - 1)
            planted.update(within(span))
    return PRELUDE + ''.join(result), set(mutants) - planted


# --- building -------------------------------------------------------------------------------------

class Tree:
    """A copy of the checkout `source` in which files are mutated. Its release build must be up to date."""

    def __init__(self, source=ROOT):
        self.source = source
        self.root = source / 'build/mutants'
        self.build = self.root / 'build/release'
        for name in ['CMakeLists.txt', 'CMakePresets.json', 'sim', 'protocols', 'checkers', 'tools']:
            for path in (self.root / name).rglob('*'):  # copied by an earlier run and since deleted from the source
                if path.is_file() and not (source / path.relative_to(self.root)).exists():
                    path.unlink()
            for path in [source / name, *(source / name).rglob('*')]:
                if path.is_file():
                    self.write(path.relative_to(source), path.read_text())
        self.write('mutant.hpp', PRELUDE_HEADER)
        options = ['-DORDEAL_TESTS=OFF', f'-DCMAKE_CXX_FLAGS={FLAGS}']
        options += ['-DCMAKE_CXX_COMPILER_LAUNCHER=ccache'] * bool(shutil.which('ccache'))
        subprocess.run(['cmake', '--preset', 'release', *options], cwd=self.root, check=True,
                       stdout=subprocess.DEVNULL)
        self.link = self.borrow(source / 'build/release')

    def borrow(self, built):
        """Copies all link inputs of `sim` except the protocols, and returns the link command."""
        link = subprocess.check_output(['ninja', '-C', built, '-t', 'commands', '-s', 'bin/sim'], text=True)
        for word in set(shlex.split(link)) - {'libordeal_protocols.a'}:
            if word.endswith(('.a', '.o')) and not word.startswith('/'):
                (self.build / word).parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(built / word, self.build / word)
        (self.build / 'bin').mkdir(exist_ok=True)
        return link

    def write(self, file, text):
        path = self.root / file
        if not path.exists() or path.read_text() != text:  # otherwise ninja would rebuild it
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)

    def make(self):
        made = subprocess.run(['ninja', '-C', self.build, '-k', '0', 'ordeal_protocols'], capture_output=True, text=True)
        if made.returncode == 0:
            subprocess.run(self.link, shell=True, cwd=self.build, check=True)
        return None if made.returncode == 0 else made.stdout

    def take(self, name):
        """Returns the built `sim` under another name, so that the next binary can be built while this one runs."""
        return (self.build / 'bin/sim').rename(self.root / name)

    def plant_all(self, mutants):
        """Returns one `sim` that contains the mutants, and the mutants that could not be included."""
        unmerged = set()
        while True:
            for file in {mutant.file for mutant in mutants}:
                text, unfit = merged_file(self.source / file, [m for m in mutants if m.file == file and m not in unmerged])
                self.write(file, text)
                unmerged |= unfit
            errors = self.make()
            if errors is None:
                return self.take('sim-all'), unmerged
            wrong = set(re.findall(r'(protocols/[\w/.]+):(\d+):\d+: +(?:error|required from here)', errors))
            new = set()
            for file, number in wrong:  # that line, or the nearest modified line
                its = [m for m in mutants if m not in unmerged and m.file == file]
                least = min((abs(m.number - int(number)) for m in its), default=None)
                new |= {m for m in its if abs(m.number - int(number)) == least}
            if not new:
                sys.exit('mutants: the tree itself does not build\n' + errors[-3000:])
            unmerged |= new

    def plant(self, mutant):
        """Returns a `sim` built with this mutant, or None if it does not compile. Other files are not rebuilt."""
        before = (self.root / mutant.file).read_text()
        lines = (self.source / mutant.file).read_text().splitlines(keepends=True)
        lines[mutant.number - 1] = mutant.mutated
        self.write(mutant.file, ''.join(lines))
        errors = self.make()
        self.write(mutant.file, before)
        return None if errors else self.take(f'sim-{mutant.selector}')
