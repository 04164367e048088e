/** A mistake in a machine's configuration, as the affected service sees it. The diagnosis explains it. */
export interface MachineProblem {
  readonly kind: /** The unit did not start at boot. */
    | 'disabled'
    | 'masked'
    /** The process exits at once. */
    | 'start'
    /** The same, but the unit's files have changed since systemd loaded them. */
    | 'stale-unit'
    /** The kubelet exits because the container runtime is not running. */
    | 'runtime-down'
    /** The kubelet's kubeconfig names an address at which no API server answers. */
    | 'server'
    /** A static Pod manifest cannot be read. */
    | 'manifest'
    /** Two manifests define the same Pod; `file` is the one that the kubelet uses. */
    | 'duplicate-manifest';
  /** The file to correct, or the unit's name. */
  readonly file: string;
  /** The error, as the journal has it. */
  readonly message: string;
}
