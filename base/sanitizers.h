#pragma once
// Which sanitizers are compiled in. GCC defines macros for them; Clang has __has_feature.

#ifdef __has_feature
#define CHOKEPOINT_HAS_FEATURE(name) __has_feature(name)
#else
#define CHOKEPOINT_HAS_FEATURE(name) 0
#endif

#if defined(__SANITIZE_ADDRESS__) || CHOKEPOINT_HAS_FEATURE(address_sanitizer)
#define CHOKEPOINT_ASAN 1
#else
#define CHOKEPOINT_ASAN 0
#endif

#if defined(__SANITIZE_THREAD__) || CHOKEPOINT_HAS_FEATURE(thread_sanitizer)
#define CHOKEPOINT_TSAN 1
#else
#define CHOKEPOINT_TSAN 0
#endif
