# Results that differ from the recordings, each with its reason. See README.md.

# The run fails if one of these matches, so that a fix cannot be undone unnoticed.
differences:
  'http/accept: protobuf': &protobuf The response is JSON, although the client asks for protobuf.
  'http/crd-features: protobuf': *protobuf
  'http/discovery: apis-protobuf': *protobuf
  'http/openapi: v3-protobuf': *protobuf

  'http/flowcontrol: namespaces': &columns Some table columns have no description.
  'http/flowcontrol: schemas': *columns
  'http/namespaces: table': *columns
  'http/rbac: table': *columns
  'http/storage: pv-table': *columns
  'http/storage: pvc-terminating': *columns

  'http/flowcontrol: services-kubernetes': &port The recorded API server did not listen on port 6443.
  'stories/service-endpoints: step 9': *port

  'http/access-reviews: node-secret': A node may read a Secret that none of its Pods uses.
  'http/access-reviews: self-with-name': The error quotes the metadata without managedFields.
  'http/flowcontrol: schema-dangling': A FlowSchema gets no Dangling condition.
  'http/namespaces: long': The judge masks the 64-character name as an ID, but the recording does not.
  'http/small-kinds: event-table-new': The list also has a RegisteredNode Event.
  'http/watch: rv-one': A watch from resourceVersion 1 has already expired.
  'stories/job-basic: object Pod default/pi-<rand>': Completed Pods have other conditions than on kwok's nodes.
  'stories/sts-basic: object ControllerRevision default/db-<hash>': The revision hashes differ.
  'stories/watch-order: step 0': The Pod passes through ContainerCreating and Completed, which kwok skips.

# These depend on how much time passes between two commands, so they may match or differ.
racy:
  'stories/ds-basic: step 15': The rollout may still be in progress when `rollout status` starts.
  'stories/kubelet-crash: object Pod default/crash': On a slow machine, the container restarts once more.
  'stories/kubelet-init: step 2': On a slow machine, the init containers have already finished.

  'stories/kubelet-pull: object Pod default/nohost': &pull ErrImagePull and ImagePullBackOff alternate.
  'stories/kubelet-pull: step 3': *pull
  'stories/kubelet-pull: step 4': *pull

  'stories/node-fail: object EndpointSlice default/web-<rand>':
    &slice The generation depends on how many Pods are ready when the Service is created.
  'stories/service-endpoints: step 5': *slice

  'stories/deploy-rollout: event Normal Deployment web ScalingReplicaSet: (combined from similar events): Scaled down replica set web-<hash> from 1 to 0 [deployment-controller]':
    Which Events are combined depends on the rollout's steps, which vary in a real cluster too.

  'stories/sched-preempt: event Normal Pod low-<hash>-<rand> Preempted: Preempted by pod <uid> on node node-1 [default-scheduler]':
    &tie The three nodes tie, and the two recordings chose the other two.
  'stories/sched-preempt: event Normal Pod vip Scheduled: Successfully assigned default/vip to node-1 [default-scheduler]': *tie
  'stories/sched-preempt: event Warning Pod vip FailedScheduling: 0/3 nodes are available: 3 Insufficient cpu. no new claims to deallocate, preemption: not eligible due to a terminating pod on the nominated node. [default-scheduler]':
    The scheduler may try again before the victim is gone.
