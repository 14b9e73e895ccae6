# Adds valid entries to the text of a configuration, for agents and for the controller of a cluster.
find_package(nlohmann_json 3.11 REQUIRED)
chokepoint_layer(bloat LIGHT PUBLIC chokepoint::scenarios PRIVATE chokepoint::discovery fmt::fmt nlohmann_json::nlohmann_json)
