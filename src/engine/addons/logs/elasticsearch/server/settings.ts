/** What a member is told on its command line: `-Ecluster.name=logs`. The image makes such words of variables with points in their names. */
export interface Settings {
  readonly clusterName: string;
  readonly name: string;
  readonly seedHosts: readonly string[];
  /** Who decides when there is no cluster yet. */
  readonly initialMasters: readonly string[];
  /** Bulk requests for a shard that may wait, `thread_pool.write.queue_size`. */
  readonly writeQueue: number;
  /** It is a cluster by itself, `discovery.type: single-node`. */
  readonly isAlone: boolean;
}

const listOf = (text = '') => text.split(',').flatMap((word) => word.trim() || []);

export function readSettings(argv: readonly string[], hostname: string): Settings {
  const given = new Map(
    argv.flatMap((word) => {
      const [, name, value] = /^-E([^=]+)=(.*)$/s.exec(word) ?? [];
      return name === undefined || value === undefined ? [] : [[name, value] as const];
    }),
  );
  const name = given.get('node.name') ?? hostname;
  const seedHosts = listOf(given.get('discovery.seed_hosts'));
  const initialMasters = listOf(given.get('cluster.initial_master_nodes'));
  // Told nothing at all, it forms a cluster of its own, as it does on a developer's machine.
  const isAlone =
    given.get('discovery.type') === 'single-node' || (seedHosts.length === 0 && initialMasters.length === 0);
  return {
    clusterName: given.get('cluster.name') ?? 'docker-cluster',
    name,
    seedHosts: isAlone ? [] : seedHosts,
    initialMasters: isAlone ? [name] : initialMasters,
    writeQueue: Number(given.get('thread_pool.write.queue_size')) || 10_000,
    isAlone,
  };
}
