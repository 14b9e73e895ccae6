# Drafts and plans game days, compares them with predictions, calibrates models and exports faults. Needs no daemon.
find_package(OpenSSL REQUIRED)
find_package(nlohmann_json 3.11 REQUIRED)
chokepoint_layer(gameday LIGHT
  PUBLIC chokepoint::scenarios
  PRIVATE chokepoint::discovery chokepoint::judge chokepoint::kubernetes fmt::fmt
          OpenSSL::Crypto nlohmann_json::nlohmann_json)
embed(chokepoint_gameday ${PROJECT_SOURCE_DIR}/packages/kubernetes/agent.yaml agent_manifest)
