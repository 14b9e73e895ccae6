#include "agents/journal/legacy_journal.h"

#include <fcntl.h>
#include <google/protobuf/unknown_field_set.h>
#include <sys/file.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>

#include "agents/system/failure.h"
#include "base/descriptor.h"

namespace chokepoint::agents {
namespace {

using google::protobuf::UnknownField;
using google::protobuf::UnknownFieldSet;

constexpr const char* kLegacyFile = "journal";
// A record is this mark, the length and CRC-32 of its payload, and the payload.
constexpr std::string_view kRecordMark = "ckp1";
constexpr std::size_t kRecordHeader = 12;
// Field numbers and steps of the payload.
constexpr int kIdField = 1;
constexpr int kStepField = 2;
constexpr int kUndoField = 5;
constexpr int kObjectField = 6;
constexpr std::uint64_t kStepPrepared = 1;
constexpr std::uint64_t kStepReverted = 3;

std::string frame_record(std::string_view payload) {
  std::uint32_t crc = ~0U;
  for (const char byte : payload) {
    crc ^= static_cast<unsigned char>(byte);
    for (int bit = 0; bit < 8; ++bit) crc = (crc >> 1U) ^ ((crc & 1U) * 0xedb88320U);
  }
  std::string record(kRecordMark);
  for (const std::uint32_t number : {static_cast<std::uint32_t>(payload.size()), ~crc}) {
    for (unsigned shift = 0; shift < 32; shift += 8) record += static_cast<char>(number >> shift);
  }
  return record.append(payload);
}

// Empty unless `bytes` begins with a complete record.
std::string_view first_payload(std::string_view bytes) {
  if (bytes.size() < kRecordHeader || !bytes.starts_with(kRecordMark)) return {};
  std::size_t length = 0;
  for (std::size_t i = 8; i-- > 4;) length = length << 8U | static_cast<unsigned char>(bytes[i]);
  const std::string_view payload = bytes.substr(kRecordHeader, length);
  return bytes.starts_with(frame_record(payload)) ? payload : std::string_view();
}

// The other kinds have changed their fields, or lack the user and limits of a process.
bool kept_its_meaning(const v1::Undo& undo) {
  return undo.has_continue_process() || undo.has_delete_table() || undo.has_end_load() ||
         undo.has_restore_value() || undo.has_end_delay() || undo.has_end_rule();
}

struct LegacyContents {
  std::vector<v1::JournalEntry> active = {};
  std::size_t end = 0;  // of the last complete record; a torn one after it never counted
  bool is_damaged = false;
};

void replay_record(std::string_view payload, LegacyContents& contents) {
  UnknownFieldSet fields;
  contents.is_damaged |= !fields.ParseFromString(std::string(payload));
  v1::JournalEntry entry;
  std::uint64_t step = 0;
  for (int i = 0; i < fields.field_count(); ++i) {
    const UnknownField& field = fields.field(i);
    if (field.number() == kStepField && field.type() == UnknownField::TYPE_VARINT)
      step = field.varint();
    if (field.type() != UnknownField::TYPE_LENGTH_DELIMITED) continue;
    const std::string& bytes = field.length_delimited();
    if (field.number() == kIdField) entry.set_id(bytes);
    if (field.number() == kObjectField) entry.set_object(bytes);
    v1::Undo undo;
    if (field.number() == kUndoField && undo.ParseFromString(bytes) && kept_its_meaning(undo)) {
      *entry.mutable_undo() = undo;
    }
  }
  if (step == kStepPrepared) contents.active.push_back(entry);
  if (step == kStepReverted) {
    std::erase_if(contents.active, [&](const auto& fault) { return fault.id() == entry.id(); });
  }
}

LegacyContents replay_journal(const Descriptor& file) {
  std::string bytes;
  std::array<char, 4096> block{};
  ssize_t count = 0;
  while ((count = ::read(file.number(), block.data(), block.size())) > 0) {
    bytes.append(block.data(), static_cast<std::size_t>(count));
  }
  LegacyContents contents{.is_damaged = count < 0};
  for (std::size_t at = 0; at < bytes.size();) {
    const std::string_view payload = first_payload(std::string_view(bytes).substr(at));
    if (payload.empty()) {
      ++at;
      continue;
    }
    contents.is_damaged |= at != contents.end;
    replay_record(payload, contents);
    at += kRecordHeader + payload.size();
    contents.end = at;
  }
  return contents;
}

}  // namespace

std::vector<v1::JournalEntry> read_legacy_journal(int folder) {
  const Descriptor file(::openat(folder, kLegacyFile, O_RDONLY | O_NOFOLLOW | O_CLOEXEC));
  if (!file.is_open() && errno == ENOENT) return {};
  LegacyContents contents = replay_journal(file);
  if (contents.is_damaged) {
    v1::JournalEntry& entry = contents.active.emplace_back();
    entry.set_id("damaged-journal");
    entry.set_object("unreadable part of the file 'journal' of version 0.1");
  }
  return contents.active;
}

Status close_legacy_fault(int folder, const std::string& id) {
  const auto has_id = [&](const v1::JournalEntry& entry) { return entry.id() == id; };
  if (std::ranges::none_of(read_legacy_journal(folder), has_id)) return Ok{};
  const Descriptor file(::openat(folder, kLegacyFile, O_RDWR | O_APPEND | O_NOFOLLOW | O_CLOEXEC));
  if (::flock(file.number(), LOCK_EX) != 0) return system_error("cannot lock the journal of 0.1");
  UnknownFieldSet fields;
  fields.AddLengthDelimited(kIdField, id);
  fields.AddVarint(kStepField, kStepReverted);
  std::string payload;
  fields.SerializeToString(&payload);
  const std::string record = frame_record(payload);
  const LegacyContents contents = replay_journal(file);
  const bool is_written =
      (contents.is_damaged || ::ftruncate(file.number(), static_cast<off_t>(contents.end)) == 0) &&
      ::write(file.number(), record.data(), record.size()) == std::ssize(record) &&
      ::fdatasync(file.number()) == 0;
  if (!is_written) return system_error("cannot write the journal of 0.1");
  return Ok{};
}

}  // namespace chokepoint::agents
