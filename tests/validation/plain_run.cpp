// Prints the samples of one run as JSON, without the further runs that a verdict and its bands
// need. Usage: plain_run FILE SEED [--exact]
#include <google/protobuf/util/json_util.h>

#include <cstdlib>
#include <exception>
#include <iostream>
#include <string>

#include "scenarios/loader/load.h"
#include "sim/run.h"

int main(int count, char** words) try {
  if (count < 3) return 2;
  const chokepoint::LoadResult loaded = chokepoint::load_scenario(words[1]);
  if (!loaded.errors.empty()) {
    std::cerr << chokepoint::format_errors(loaded.errors);
    return 2;
  }
  const chokepoint::v1::RunRecord record = chokepoint::sim::run(
      loaded.scenario, {.seed = std::strtoull(words[2], nullptr, 10), .exact = count > 3});
  google::protobuf::util::JsonPrintOptions options;
  options.preserve_proto_field_names = options.always_print_primitive_fields = true;
  std::string text;
  if (!google::protobuf::util::MessageToJsonString(record.samples(), &text, options).ok()) return 1;
  std::cout << text;
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
