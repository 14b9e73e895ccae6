// The only program of an agent that speaks to the network: one call to the controller. It forwards
// messages between the controller and the core without reading them, and has no rights on this host
// from the first byte on that it receives.
//
// chokepoint-link ADDRESS [AUTHORITY CERTIFICATE KEY], with the core's socket as descriptor 10.
// Ends with the call or the core, and says why on standard error.
#include <fcntl.h>
#include <fmt/format.h>
#include <grpcpp/create_channel_posix.h>
#include <grpcpp/generic/generic_stub.h>
#include <grpcpp/grpcpp.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>

#include "agents/link/confine.h"
#include "agents/link/descriptors.h"
#include "agents/link/local_peer.h"
#include "agents/system/message_socket.h"
#include "agents/system/resident.h"
#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/agent_link.pb.h"
#include "infra/rpc/certificate.h"

namespace chokepoint::agents {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds kToConnect(5'000);
constexpr milliseconds kToHangUp(800);
constexpr milliseconds kLook(100);  // how soon the death of the core is noticed meanwhile
constexpr int kToSettleMs = 2'000;  // without a message; then we need less memory than to start
constexpr int kKeepAliveMs = 10'000;
constexpr int kSilenceMs = 5'000;
constexpr int kLongestCommand = 64 * 1024;
constexpr double kToTake = 5;  // seconds for the core to take a command

grpc::ChannelArguments arguments() {
  grpc::ChannelArguments all;
  all.SetInt(GRPC_ARG_KEEPALIVE_TIME_MS, kKeepAliveMs);
  all.SetInt(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, kSilenceMs);
  all.SetMaxReceiveMessageSize(kLongestCommand);
  return all;
}

std::string bytes_of(const grpc::ByteBuffer& buffer) {
  std::vector<grpc::Slice> slices;
  (void)buffer.Dump(&slices);
  std::string bytes;
  for (const grpc::Slice& slice : slices) {
    bytes.append(reinterpret_cast<const char*>(slice.begin()), slice.size());
  }
  return bytes;
}

// A person's certificate does not make a controller, whatever address it contains.
bool is_of_a_controller(const grpc::AuthContext& peer) {
  const auto uris = peer.FindPropertyValues(GRPC_PEER_URI_PROPERTY_NAME);
  return std::all_of(uris.begin(), uris.end(), [](const grpc::string_ref& uri) {
    const std::string_view text(uri.data(), uri.size());
    return text.find("/chokepoint/") == std::string_view::npos ||
           text.find("/chokepoint/controller/") != std::string_view::npos;
  });
}

// gRPC calls the private functions from its own threads; the others are for one thread.
class Call : public grpc::ClientBidiReactor<grpc::ByteBuffer, grpc::ByteBuffer> {
 public:
  // `core` takes the commands.
  Call(const std::shared_ptr<grpc::Channel>& channel, MessageSocket core)
      : stub_(channel), core_(std::move(core)), ended_(::eventfd(0, EFD_CLOEXEC)) {
    stub_.PrepareBidiStreamingCall(&context_, "/chokepoint.v1.AgentLink/Attend", {}, this);
    AddHold();  // until end(): we may write at any time
    StartRead(&command_);
    StartCall();
  }

  // Waits until gRPC has taken it.
  void write(const std::string& message) {
    const grpc::Slice slice(message);
    said_ = grpc::ByteBuffer(&slice, 1);
    is_writing_ = true;
    StartWrite(&said_);
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return !is_writing_; });
  }

  // Gives the controller a moment to take everything and to hang up.
  grpc::Status end() {
    StartWritesDone();
    std::unique_lock lock(mutex_);
    const bool is_over = changed_.wait_for(lock, kToHangUp, [&] { return is_over_; });
    lock.unlock();  // gRPC may call back at once
    if (!is_over) context_.TryCancel();
    RemoveHold();
    lock.lock();
    changed_.wait(lock, [&] { return status_.has_value(); });
    return *status_;
  }

  // Whether the certificate at the other end belongs to an operator, an observer or an agent.
  bool is_impostor() const { return is_impostor_; }

  // Readable when the controller has hung up.
  pollfd event() const { return {.fd = ended_.number(), .events = POLLIN, .revents = 0}; }

 private:
  void OnReadDone(bool is_there) override {
    if (is_there && !is_of_a_controller(*context_.auth_context())) {
      is_impostor_ = true;
      is_there = false;
      context_.TryCancel();
    }
    if (is_there && core_.send(bytes_of(command_), kToTake)) {
      command_.Clear();
      return StartRead(&command_);
    }
    if (is_there) context_.TryCancel();
    const std::lock_guard lock(mutex_);
    is_over_ = true;
    const std::uint64_t one = 1;
    (void)!::write(ended_.number(), &one, sizeof one);
    changed_.notify_all();
  }
  void OnWriteDone(bool /*is_written*/) override {
    const std::lock_guard lock(mutex_);
    is_writing_ = false;
    changed_.notify_all();
  }
  void OnDone(const grpc::Status& status) override {
    const std::lock_guard lock(mutex_);
    status_ = status;
    changed_.notify_all();
  }

  grpc::GenericStub stub_;
  grpc::ClientContext context_;
  MessageSocket core_;
  Descriptor ended_;
  grpc::ByteBuffer command_;
  grpc::ByteBuffer said_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::atomic<bool> is_impostor_ = false;
  std::atomic<bool> is_writing_ = false;
  bool is_over_ = false;  // no more commands come
  std::optional<grpc::Status> status_;
};

// Everything that needs rights, before gRPC starts its threads.
struct Opened {
  Descriptor socket;                   // to a controller on this host that has no certificate
  grpc::SslCredentialsOptions secure;  // for all others
};

Result<Opened> open(const v1::ControllerAddress& controller) {
  if (controller.authority().empty()) {
    Result<Descriptor> socket = connect_to_local_peer(controller.address());
    if (!socket) return socket.error();
    return Opened{.socket = *std::move(socket), .secure = {}};
  }
  const Result<Credentials> read =
      read_credentials(controller.authority(), controller.certificate(), controller.key());
  if (!read) return read.error();
  const Status valid = check_certificate(read->authority, "", controller.authority());
  if (!valid) return valid.error();
  return Opened{.socket = {},
                .secure = {.pem_root_certs = read->authority,
                           .pem_private_key = read->key,
                           .pem_cert_chain = read->certificate}};
}

// Nothing when the controller does not answer, or the core dies. The first attempt decides: another
// process tries again later, with the certificates of then.
std::shared_ptr<grpc::Channel> connect(const std::string& address, const Opened& opened,
                                       const MessageSocket& core) {
  if (opened.socket.is_open()) {
    const int number = ::fcntl(opened.socket.number(), F_DUPFD_CLOEXEC, 0);  // which gRPC closes
    ::fcntl(number, F_SETFL, O_NONBLOCK);
    return grpc::CreateCustomInsecureChannelFromFd("controller", number, arguments());
  }
  auto channel =
      grpc::CreateCustomChannel(address, grpc::SslCredentials(opened.secure), arguments());
  const auto until = std::chrono::system_clock::now() + kToConnect;
  grpc_connectivity_state state = channel->GetState(true);
  pollfd death{.fd = core.number(), .events = POLLRDHUP, .revents = 0};
  while (state != GRPC_CHANNEL_READY && state != GRPC_CHANNEL_TRANSIENT_FAILURE &&
         std::chrono::system_clock::now() < until && ::poll(&death, 1, 0) == 0) {
    channel->WaitForStateChange(state, std::chrono::system_clock::now() + kLook);
    state = channel->GetState(true);
  }
  return state == GRPC_CHANNEL_READY ? channel : nullptr;
}

// Why it ended.
std::string serve(const v1::ControllerAddress& controller, MessageSocket& core) {
  const Result<Opened> opened = open(controller);
  if (!opened) {
    const Error& error = opened.error();
    const std::string prefix(error.code == Code::unavailable ? "" : kUnusable);
    return prefix + error.message + (error.hint.empty() ? "" : "; " + error.hint);
  }
  std::ifstream maps("/proc/self/smaps");
  if (!give_up_rights()) return "cannot give up the rights of root";
  const auto channel = connect(controller.address(), *opened, core);
  if (!channel) {
    return fmt::format(
        "no controller answers at {}: start it, and check that each side trusts the other's "
        "certificate",
        controller.address());
  }
  const int commands = ::fcntl(core.number(), F_DUPFD_CLOEXEC, 0);
  Call call(channel, MessageSocket(Descriptor(commands)));
  v1::ToAgent greeting;  // the core answers with Hello
  greeting.set_order("hello");
  core.send(greeting);
  pollfd events[] = {core.event(), call.event()};
  int patience_ms = kToSettleMs;
  while (!core.is_closed() && events[1].revents == 0) {
    if (::poll(events, 2, patience_ms) == 0) {
      give_back_start_up_pages(std::move(maps));
      patience_ms = -1;
    }
    while (const auto message = core.receive()) call.write(*message);
  }
  const grpc::Status status = call.end();
  if (call.is_impostor()) {
    return fmt::format("the certificate of {} must have the role 'controller'; nothing was changed",
                       controller.address());
  }
  return fmt::format("the call to {} ended: {}{}{}", controller.address(),
                     status.ok() ? "the controller hung up" : status.error_message(),
                     status.error_details().empty() ? "" : "; ", status.error_details());
}

}  // namespace
}  // namespace chokepoint::agents

int main(int argc, char** argv) {
  using namespace chokepoint;
  if (argc != 2 && argc != 5) return 2;
  ::fcntl(agents::kCore, F_SETFD, FD_CLOEXEC);
  v1::ControllerAddress controller;
  controller.set_address(argv[1]);
  if (argc == 5) {
    controller.set_authority(argv[2]);
    controller.set_certificate(argv[3]);
    controller.set_key(argv[4]);
  }
  agents::MessageSocket core{chokepoint::Descriptor(agents::kCore)};
  fmt::print(stderr, "{}\n", agents::serve(controller, core));
  return 0;
}
