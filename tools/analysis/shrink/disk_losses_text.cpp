// Describes the changes that power cuts undid.

#include <algorithm>
#include <filesystem>
#include <map>
#include <tuple>

#include "sim/disk/durability.hpp"
#include "sim/process/file_layout.hpp"
#include "tools/analysis/shrink/disk_losses.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

using sim::ByteRange;
using sim::process::ChangeKind;
using sim::process::without_data_folder;

// Returns e.g. "bytes 0 to 511 and 1024 to 1030". REQUIRES: `ranges` is not empty.
std::string byte_ranges_text(std::vector<ByteRange> ranges) {
  constexpr std::size_t kRangesMax = 3;
  std::ranges::sort(ranges, {}, &ByteRange::begin);
  std::vector<ByteRange> merged = {ranges.front()};
  for (const ByteRange range : ranges) {
    if (range.begin > merged.back().end) merged.push_back(range);
    merged.back().end = std::max(merged.back().end, range.end);
  }
  const auto text = [](std::uint64_t begin, std::uint64_t end) {
    return std::to_string(begin) + " to " + std::to_string(end - 1);
  };
  if (merged.size() > kRangesMax) {
    return std::to_string(merged.size()) + " ranges within bytes " +
           text(merged.front().begin, merged.back().end);
  }
  std::string all;
  for (const ByteRange range : merged)
    all += (all.empty() ? "bytes " : " and ") + text(range.begin, range.end);
  return all;
}

bool changes_contents(const DiskLoss& loss) {
  return loss.change.kind == ChangeKind::write || loss.change.kind == ChangeKind::truncation;
}

// Returns the words before the name of the file.
std::string lost_part_text(const std::vector<DiskLoss>& group) {
  const sim::process::LostChange& first = group.front().change;
  if (first.kind == ChangeKind::creation) return "the creation of ";
  if (first.kind == ChangeKind::removal) return "the removal of ";
  if (first.kind == ChangeKind::rename)
    return "the rename of " + without_data_folder(first.renamed_from) + " to ";
  std::vector<ByteRange> writes;
  std::string size;
  for (const DiskLoss& loss : group) {
    if (loss.change.kind == ChangeKind::write) {
      writes.push_back({loss.change.begin, loss.change.end});
    } else {
      size = "the new size " + std::to_string(loss.change.begin);
    }
  }
  if (writes.empty()) return size + " of ";
  return byte_ranges_text(writes) + (size.empty() ? "" : " and " + size) + " of ";
}

std::string reduction_text(const DiskLosses& losses) {
  if (losses.listed.empty()) return "None matters: the run also fails if all of them are kept.";
  const bool is_reduced = losses.listed.size() < losses.total;
  const std::string from = "from " + counted(losses.total, "change");
  if (losses.is_minimal)
    return (is_reduced ? "Reduced " + from + ". " : "") +
           "This failure needs these losses, and no others.";
  return (is_reduced ? "Partly reduced " + from : "Not reduced") + ": some may not matter." +
         (losses.has_complete_budget ? "" : " `sim shrink` searches for longer.");
}

}  // namespace

std::vector<LossSummary> loss_summaries(const DiskLosses& losses) {
  std::vector<std::vector<DiskLoss>> groups;
  std::map<std::tuple<sim::Time, std::string, std::string>, std::size_t> files;
  for (const DiskLoss& loss : losses.listed) {
    if (loss.change.kind == ChangeKind::flush) continue;  // The file's own losses are listed.
    std::size_t index = groups.size();
    if (changes_contents(loss))
      index = files.try_emplace({loss.cut_at, loss.node, loss.change.path}, index).first->second;
    (index == groups.size() ? groups.emplace_back() : groups[index]).push_back(loss);
  }
  std::vector<LossSummary> summaries;
  for (const std::vector<DiskLoss>& group : groups) {
    const DiskLoss& first = group.front();
    const std::string name = without_data_folder(first.change.path);
    const std::string folder = std::filesystem::path(first.change.path).parent_path();
    summaries.push_back({first, first.node + " lost " + lost_part_text(group) + name,
                         "no sync of " + (changes_contents(first) ? name : "the folder " + folder) +
                             " had completed"});
  }
  return summaries;
}

protocols::Diagnostic losses_diagnostic(const DiskLosses& losses) {
  const std::size_t lines_max = losses.is_minimal ? 32 : 8;
  protocols::Diagnostic section{"Unsynced changes that power cuts undid", {}};
  if (losses.total == 0) return section;
  const std::vector<LossSummary> all = loss_summaries(losses);
  const std::size_t omitted = all.size() - std::min(all.size(), lines_max);
  if (omitted != 0)
    section.lines.push_back('(' + counted(omitted, "earlier line") + " omitted; see `sim trace`)");
  for (const auto& [first, loss, missing_sync] : std::span(all).subspan(omitted)) {
    section.lines.push_back(instant_text(first.cut_at) + "  " + loss + ", from " +
                            instant_text(sim::Time{first.change.made_at}) + "; " + missing_sync);
  }
  section.lines.push_back(reduction_text(losses));
  return section;
}

}  // namespace ordeal::tools
