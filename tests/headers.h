#pragma once
// The precompiled headers of tests. No file includes this one: each includes what it uses.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/headers.h"
