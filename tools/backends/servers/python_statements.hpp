#pragma once
// Reduces Python to the shell statements with the same control flow, so that ScriptSource has one
// analysis for both languages.

#include <functional>
#include <string>

namespace ordeal::tools {

/// Positions in the text of a script.
struct SourceRange {
  std::size_t begin = 0, end = 0;
};

/// Receives a statement of a shell, and the "&&" or "||" after it, if any. `source` is the line of
/// Python that it stands for, or empty. `range` is the position of that line or of the statement.
using StatementSink = std::function<void(std::string statement, std::string connector,
                                         const std::string& source, SourceRange range)>;

/// Calls `add` for the statements of `text`, in order. A call that may run a program becomes
/// `command WORDS`, or `$NAME -- WORDS` if a parameter may be that program. Any other condition
/// becomes `[ WORDS ]`. Invalid source gives arbitrary statements.
void split_python_text(const std::string& text, const StatementSink& add);

}  // namespace ordeal::tools
