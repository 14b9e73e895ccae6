#pragma once
// Where tests find the checkout and the built programs.

#include <string>

// A file or folder of the checkout, such as "docs/reference/language.md".
std::string source_path(const std::string& path);

// A program of this build, such as "chokepoint-agent".
std::string built_program(const std::string& name);
