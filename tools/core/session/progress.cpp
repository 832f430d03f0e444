#include "tools/core/session/progress.hpp"

#include <algorithm>
#include <utility>

#include "tools/core/support/numbers.hpp"
#include "tools/core/support/printable.hpp"

namespace ordeal::tools {
namespace {

constexpr double kSilentSeconds = 1.0;
constexpr double kRewriteSeconds = 0.1;
constexpr double kPlainSeconds = 5.0;  // minimum interval between plain lines
constexpr int kBarColumns = 10;

}  // namespace

ProgressMode resolved_mode(ProgressMode mode, const Environment& env) {
  if (mode != ProgressMode::automatic) return mode;
  const bool can_rewrite = env.err_is_terminal && env.variable("TERM").value_or("") != "dumb";
  return can_rewrite ? ProgressMode::bar : ProgressMode::plain;
}

Progress::Progress(Environment& env, ProgressMode mode, bool color, std::string label,
                   std::uint64_t planned, std::optional<Clock::time_point> until)
    : env_(env),
      mode_(resolved_mode(mode, env)),
      label_(std::move(label)),
      planned_(planned),
      until_(until) {
  style_ = style_for(env, color ? "always" : "never", env.err_is_terminal);
}

double Progress::seconds() const {
  return std::chrono::duration<double>(Clock::now() - begin_).count();
}

// Returns the completed fraction of the seeds or of the time limit, whichever is larger.
double Progress::share(std::uint64_t finished) const {
  const double of_seeds = static_cast<double>(finished) / static_cast<double>(planned_);
  if (!until_) return of_seeds;
  const double whole = std::chrono::duration<double>(*until_ - begin_).count();
  return std::clamp(seconds() / whole, of_seeds, 1.0);
}

std::string Progress::line(std::uint64_t finished, std::uint64_t failures,
                           std::int64_t simulated_ns) const {
  const auto wall_ns = static_cast<std::int64_t>(seconds() * 1e9);
  const double part = share(finished);
  std::string bar;
  for (int i = 0; i < kBarColumns; ++i)
    bar += for_terminal(style_, i < part * kBarColumns ? "▓" : "░");
  constexpr double kLeftMaxNs = 1e18;  // about 30 years; fits in 64 bits
  const double left_ns = part == 0 ? 0 : static_cast<double>(wall_ns) * (1 - part) / part;
  const std::string left =
      left_ns > kLeftMaxNs ? "decades" : wall_text(static_cast<std::int64_t>(left_ns));
  const std::string of_all = until_ ? "" : '/' + grouped(planned_);
  return label_ + "  " + grouped(finished) + of_all + " seeds " + bar + "  " +
         rate_text(finished, wall_ns) + "/s  " + simulated_text(simulated_ns) + " simulated  " +
         counted(failures, "failure") + "  " + left + " left";
}

void Progress::update(std::uint64_t finished, std::uint64_t failures, std::int64_t simulated_ns) {
  const double now = seconds();
  if (mode_ == ProgressMode::none || now < kSilentSeconds) return;
  const int tenths = static_cast<int>(share(finished) * 10);
  const bool is_soon = mode_ == ProgressMode::plain && now - printed_at_ < kPlainSeconds;
  if (mode_ == ProgressMode::bar ? now - printed_at_ < kRewriteSeconds
                                 : tenths == tenths_printed_ || is_soon)
    return;
  tenths_printed_ = tenths;
  printed_at_ = now;
  if (mode_ != ProgressMode::json) return print(line(finished, failures, simulated_ns));
  env_.err << "{\"event\":\"progress\",\"scenario\":\"" << label_ << "\",\"finished\":" << finished
           << ",\"planned\":" << planned_ << ",\"failures\":" << failures << "}" << std::endl;
}

void Progress::update_search(std::uint64_t runs, std::uint64_t spent, const std::string& best) {
  if (mode_ == ProgressMode::none) return;
  const double now = seconds();
  const bool is_due = mode_ == ProgressMode::bar
                          ? now >= kSilentSeconds && now - printed_at_ >= kRewriteSeconds
                          : now - printed_at_ >= kPlainSeconds;
  if (!is_due && (mode_ != ProgressMode::json || best == best_printed_)) return;
  printed_at_ = now;
  best_printed_ = best;
  const std::uint64_t percent = std::min(spent, planned_) * 100 / planned_;
  const std::string text = label_ + "  " + counted(runs, "run") + "  " + std::to_string(percent) +
                           "% of the budget" + (best.empty() ? "" : "  best so far: " + best);
  if (mode_ != ProgressMode::json) return print(text);
  env_.err << R"({"event":"progress","runs":)" << runs << R"(,"budget_percent":)" << percent
           << R"(,"best":")" << best << "\"}" << std::endl;
}

void Progress::print(const std::string& text) {
  is_live_ = mode_ == ProgressMode::bar;
  env_.err << (is_live_ ? erase_line() + clipped(text, terminal().columns - 1) : text + '\n')
           << std::flush;
}

void Progress::finish() {
  if (is_live_) env_.err << erase_line() << std::flush;
  is_live_ = false;
}

}  // namespace ordeal::tools
