# Reads Kubernetes objects, for `import`, `init` and `export`.
find_package(nlohmann_json 3.11 REQUIRED)
chokepoint_layer(kubernetes LIGHT PUBLIC chokepoint::scenarios nlohmann_json::nlohmann_json PRIVATE fmt::fmt)
