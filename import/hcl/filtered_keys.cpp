// Records what the `if` of a loop leaves out, so that the gate can tell an entry that is switched
// off from one that is removed.
#include "import/hcl/evaluator.h"
#include "import/hcl/limits.h"

namespace chokepoint::import::hcl {

void Evaluator::note_filtered(const Expression& loop, const Value& key, const Value& value,
                              const Scope& scope) {
  const auto note = [this](const Value& name) {
    if (name.kind() == Value::Kind::string) ++filtered_keys[name.text()];
  };
  note(key);
  note(value.has_members() && value.lazy() == nullptr ? value.find("name").value_or(key) : value);
  // The condition may be what keeps the key from failing, so a loop gets only one such failure.
  if (loop.operands.size() <= 3 || loops_with_guarded_keys_.contains(&loop)) return;
  try {
    note(evaluate(loop.operands[3], scope));
  } catch (const Failure&) {
    loops_with_guarded_keys_.insert(&loop);
  }
}

}  // namespace chokepoint::import::hcl
