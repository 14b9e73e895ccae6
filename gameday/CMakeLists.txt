# Plans game days, compares them with predictions, calibrates models and exports faults. Needs no daemon.
find_package(OpenSSL REQUIRED)
find_package(nlohmann_json 3.11 REQUIRED)
chokepoint_layer(gameday LIGHT
  PUBLIC chokepoint::scenarios
  PRIVATE chokepoint::judge chokepoint::kubernetes fmt::fmt OpenSSL::Crypto nlohmann_json::nlohmann_json)
