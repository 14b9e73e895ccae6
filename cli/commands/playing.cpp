#include "cli/commands/playing.h"

#include <utility>

#include "base/processors.h"
#include "cli/files/user_cache.h"
#include "cli/terminal/signals.h"

namespace chokepoint::cli {

Playing::Playing(const Io& io, std::string label)
    : progress_(io.err, std::move(label)),
      cache_(user_cache()),
      effort_{.workers = usable_processors(),
              .progress = progress_.callback(),
              .is_cancelled = is_interrupted,
              .cache = cache_ ? &*cache_ : nullptr} {}

Playing::~Playing() {
  if (cache_) cache_->shrink();
}

}  // namespace chokepoint::cli
