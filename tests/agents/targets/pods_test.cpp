// A runtime that speaks real gRPC, with answers as containerd 1.6 gives them.
#include "agents/targets/pods.h"

#include <gmock/gmock.h>
#include <grpcpp/generic/async_generic_service.h>
#include <grpcpp/grpcpp.h>
#include <unistd.h>

#include <filesystem>
#include <map>

#include "agents/system/process.h"
#include "runtime.pb.h"
#include "tests/cli/temporary_folder.h"

namespace chokepoint::agents {
namespace {

class Runtime final : public grpc::CallbackGenericService {
 public:
  Runtime() {
    grpc::ServerBuilder builder;
    builder.AddListeningPort("unix:" + path(), grpc::InsecureServerCredentials());
    builder.RegisterCallbackGenericService(this);
    server_ = builder.BuildAndStart();
  }
  ~Runtime() override {
    server_->Shutdown();
    std::filesystem::remove(path());
  }
  Runtime(const Runtime&) = delete;
  Runtime& operator=(const Runtime&) = delete;

  static std::string path() {
    static const cli::testing::TemporaryFolder folder;
    return folder / "runtime";
  }
  // Answers and questions by method.
  std::map<std::string, std::string> answers;
  std::map<std::string, std::string> asked;

 private:
  class Call final : public grpc::ServerGenericBidiReactor {
   public:
    Call(Runtime& runtime, std::string method) : runtime_(runtime), method_(std::move(method)) {
      StartRead(&bytes_);
    }
    void OnReadDone(bool /*ok*/) override {
      grpc::Slice slice;
      (void)bytes_.DumpToSingleSlice(&slice);
      runtime_.asked[method_] = {reinterpret_cast<const char*>(slice.begin()), slice.size()};
      const auto answer = runtime_.answers.find(method_);
      if (answer == runtime_.answers.end()) {
        return Finish({grpc::StatusCode::NOT_FOUND, "no such thing"});
      }
      const grpc::Slice text(answer->second);
      bytes_ = grpc::ByteBuffer(&text, 1);
      StartWriteAndFinish(&bytes_, {}, grpc::Status::OK);
    }
    void OnDone() override { delete this; }

   private:
    Runtime& runtime_;
    const std::string method_;
    grpc::ByteBuffer bytes_;
  };

  grpc::ServerGenericBidiReactor* CreateReactor(
      grpc::GenericCallbackServerContext* context) override {
    return new Call(*this, context->method().substr(context->method().rfind('/') + 1));
  }

  std::unique_ptr<grpc::Server> server_;
};

v1::PodTarget stock() {
  v1::PodTarget target;
  target.add_labels("app=cart");
  target.set_namespace_("shop");
  target.set_container("web");
  return target;
}

// With the process in its answer. Real answers take several frames.
std::string status_of(int pid) {
  runtime::StatusResponse status;
  const std::string padding(100'000, ' ');
  (*status.mutable_info())["info"] = "{\"pid\": " + std::to_string(pid) + padding + "}";
  return status.SerializeAsString();
}

// containerd lists pods in any order.
TEST(Pods, FindTheContainerOfAPodByItsAge) {
  Runtime runtime;
  runtime::ListPodSandboxResponse pods;
  for (const auto& [id, created] : {std::pair("second", 2), std::pair("third", 3), {"first", 1}}) {
    runtime::PodSandbox& pod = *pods.add_items();
    pod.set_id(id);
    pod.set_created_at(created);
  }
  runtime.answers["ListPodSandbox"] = pods.SerializeAsString();
  runtime::ListContainersResponse containers;
  containers.add_containers()->set_id("c");
  runtime.answers["ListContainers"] = containers.SerializeAsString();
  runtime.answers["ContainerStatus"] = status_of(::getpid());
  runtime.answers["PodSandboxStatus"] = status_of(::getppid());
  v1::PodTarget target = stock();

  const auto found = Pods(Runtime::path()).find(target);

  ASSERT_TRUE(found) << found.error().message;
  EXPECT_EQ(found->id, "c");
  EXPECT_EQ(found->process.started(), identify_process(::getpid())->started());
  EXPECT_EQ(found->network.pid(), ::getppid());
  runtime::ListPodSandboxRequest asked;
  ASSERT_TRUE(asked.ParseFromString(runtime.asked["ListPodSandbox"]));
  EXPECT_EQ(asked.filter().label_selector().at("app"), "cart");
  EXPECT_EQ(asked.filter().label_selector().at("io.kubernetes.pod.namespace"), "shop");
  const auto asked_pod = [&] {
    runtime::ListContainersRequest request;
    EXPECT_TRUE(request.ParseFromString(runtime.asked["ListContainers"]));
    return request.filter().pod_sandbox_id();
  };
  EXPECT_EQ(asked_pod(), "first");
  target.set_number(2);
  EXPECT_TRUE(Pods(Runtime::path()).find(target));
  EXPECT_EQ(asked_pod(), "second");
  target.set_number(4);
  EXPECT_EQ(Pods(Runtime::path()).find(target).error().code, Code::not_found);
}

// One pod with these containers, the oldest first. Each has its name as its ID.
void run_pod(Runtime& runtime, const std::vector<std::string>& names,
             const std::string& default_container = "") {
  runtime::ListPodSandboxResponse pods;
  auto& annotations = *pods.add_items()->mutable_annotations();
  if (!default_container.empty()) {
    annotations["kubectl.kubernetes.io/default-container"] = default_container;
  }
  runtime.answers["ListPodSandbox"] = pods.SerializeAsString();
  runtime::ListContainersResponse containers;
  for (const std::string& name : names) {
    runtime::RunningContainer& container = *containers.add_containers();
    container.set_id(name);
    container.mutable_metadata()->set_name(name);
    container.set_created_at(containers.containers_size());
  }
  runtime.answers["ListContainers"] = containers.SerializeAsString();
  runtime.answers["ContainerStatus"] = status_of(::getpid());
  runtime.answers["PodSandboxStatus"] = status_of(::getppid());
}

TEST(Pods, UseTheNetworkOfTheContainerWhenTheSandboxHasNoProcess) {
  Runtime runtime;
  run_pod(runtime, {"web"});
  runtime::StatusResponse of_crio;
  (*of_crio.mutable_info())["info"] = R"({"runtimeSpec": {"ociVersion": "1.0.0"}})";
  for (const std::string& status : {of_crio.SerializeAsString(), status_of(0)}) {
    runtime.answers["PodSandboxStatus"] = status;
    const auto found = Pods(Runtime::path()).find(stock());
    ASSERT_TRUE(found) << found.error().message;
    EXPECT_EQ(found->network.pid(), ::getpid());
  }
}

TEST(Pods, PreferTheApplicationToASidecar) {
  Runtime runtime;
  v1::PodTarget target = stock();
  target.clear_container();
  run_pod(runtime, {"istio-proxy", "web", "logs"});
  EXPECT_EQ(Pods(Runtime::path()).find(target)->name, "web");
  run_pod(runtime, {"istio-proxy"});
  EXPECT_EQ(Pods(Runtime::path()).find(target)->name, "istio-proxy") << "a gateway";

  const auto asked_name = [&] {
    EXPECT_TRUE(Pods(Runtime::path()).find(target));
    runtime::ListContainersRequest request;
    EXPECT_TRUE(request.ParseFromString(runtime.asked["ListContainers"]));
    return request.filter().label_selector().at("io.kubernetes.container.name");
  };
  run_pod(runtime, {"logs", "web"}, "web");
  EXPECT_EQ(asked_name(), "web");
  target.set_container("logs");
  EXPECT_EQ(asked_name(), "logs");
}

TEST(Pods, SayThatThereIsNoneOrThatTheRuntimeRefuses) {
  Runtime runtime;
  EXPECT_EQ(Pods(Runtime::path()).find(stock()).error().code, Code::unavailable);
  runtime.answers["ListPodSandbox"] = "";
  EXPECT_EQ(Pods(Runtime::path()).find(stock()).error().code, Code::not_found);
}

}  // namespace
}  // namespace chokepoint::agents
