#pragma once
// SIGINT, SIGTERM and SIGHUP, which tell a program to end.

#include "base/descriptor.h"

namespace chokepoint::agents {

// Blocks them from now on. The descriptor can be read, without waiting, once one has come
// (signalfd_siginfo).
Descriptor ending_signals();

// The next one, or 0.
int next_signal(const Descriptor& signals);

}  // namespace chokepoint::agents
