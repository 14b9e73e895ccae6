# gRPC credentials and status codes, shared by the controller, the agents and the command line.
find_package(OpenSSL REQUIRED)
chokepoint_layer(services LIGHT PUBLIC chokepoint::scenarios chokepoint_calls PRIVATE fmt::fmt OpenSSL::Crypto)
target_compile_definitions(chokepoint_services PRIVATE CHOKEPOINT_VERSION="${PROJECT_VERSION}")
