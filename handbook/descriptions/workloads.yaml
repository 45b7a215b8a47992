# Spec and status of a CephCOSIDriver and of a CephNVMeOFGateway.

kinds.cosi.spec.CosiDriverSpec:
  deploymentStrategy: When the driver runs. With `Auto` it starts with the first CephObjectStore.
  image: The driver's image, in place of `quay.io/ceph/cosi:v0.1.4`.
  objectProvisionerImage: The image of COSI's sidecar, in place of its release v0.2.2.
  placement: On which nodes the pod may run.
  resources: Requests and limits of the driver's container.

kinds.cosi.spec.CosiDriverStatus:
  conditions: &conditions The condition `Ready` says what the object waits for, or why it failed.
  observedGeneration: &generation The generation of the object when it was last ready.
  phase: &phase The state in one word, such as `Ready`.

kinds.nvmeof.spec.NvmeofGatewaySpec:
  annotations: Annotations of the Deployments and their pods.
  configMapRef: A ConfigMap whose key `config` has the whole nvmeof.conf, in place of the one that is made.
  group: The gateways' group in Ceph. Gateways of one group take over from each other.
  hostNetwork: Whether the pods use the network of their node. Without it, the cluster's setting counts.
  image: The gateway's image, in place of the one in Ceph's option `mgr/cephadm/container_image_nvmeof`.
  instances: The number of gateways.
  labels: Labels of the Deployments and their pods.
  livenessProbe: Restarts a gateway that does not answer at its `ioPort`. Without this section there is no probe.
  nvmeofConfig: Options for nvmeof.conf, by section. They override the defaults.
  placement: On which nodes the pods may run.
  pool: The pool in which the gateways keep their state. It must exist.
  ports: The ports of each gateway and of its Service.
  priorityClassName: The priority class of the pods.
  resources: Requests and limits of each gateway.

kinds.nvmeof.spec.Ports:
  discoveryPort: The port at which clients ask for subsystems.
  gatewayPort: The port for management.
  ioPort: The port for data. Give it to the listeners that you add.
  monitorPort: The port at which the gateway hears from its client of the mons.

kinds.nvmeof.spec.NvmeofGatewayStatus:
  cephx: The gateways' keys. Only Rook writes this.
  conditions: *conditions
  observedGeneration: *generation
  phase: *phase

kinds.nvmeof.spec.Cephx:
  daemon: The key of the gateways.
