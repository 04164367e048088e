/** The work of `pods-run.ts`, done by `@ngrok/webernetes`. The package is optional, so the caller passes it in. */

interface Pod {
  readonly metadata?: { readonly name?: string };
  readonly status?: { readonly phase?: string };
}

interface Cluster {
  init(): Promise<void>;
  apply(objects: readonly object[]): Promise<unknown>;
  informer(
    resource: 'pods',
    listen: (type: string, pod: Pod) => void,
    options: { namespace: string },
  ): unknown;
}

interface Webernetes {
  readonly Cluster: new (options: { nodes: number }) => Cluster;
}

/** Resolves when every Pod of one Deployment is Running. The cluster's timers keep the process alive. */
export async function runPods(nodes: number, pods: number, webernetes: Webernetes): Promise<void> {
  const cluster = new webernetes.Cluster({ nodes });
  await cluster.init();
  const running = new Set<string | undefined>();
  const allRunning = new Promise<void>((resolve) => {
    const count = (_: string, { metadata, status }: Pod): void => {
      if (status?.phase === 'Running' && running.add(metadata?.name).size === pods) resolve();
    };
    cluster.informer('pods', count, { namespace: 'default' });
  });
  const labels = { app: 'web' };
  const containers = [{ name: 'pause', image: 'registry.k8s.io/pause:3.10' }];
  const template = { metadata: { labels }, spec: { containers } };
  await cluster.apply([
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web', namespace: 'default' },
      spec: { replicas: pods, selector: { matchLabels: labels }, template },
    },
  ]);
  await allRunning;
}
