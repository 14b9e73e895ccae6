# Finds the components of a scenario on a host, for `init`, `gameday run --local` and `chokepoint-agent enrol`.
find_package(nlohmann_json 3.11 REQUIRED)
chokepoint_layer(discovery LIGHT PUBLIC chokepoint::scenarios PRIVATE fmt::fmt nlohmann_json::nlohmann_json)
