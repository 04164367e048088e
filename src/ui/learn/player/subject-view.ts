/** A form cannot highlight the subjects of an inside view, so a step that has some opens the view that shows them. */

interface Redirect {
  /** Matches `KIND VIEW`. The default view is empty. */
  readonly from: RegExp;
  readonly subject: RegExp;
  readonly to: string;
}

const REDIRECTS: readonly Redirect[] = [
  { from: /^kubelet (?:timeline)?$/, subject: /^(?:probes|liveness|readiness|startup)$/, to: 'probes' },
  {
    from: /^kubelet (?:timeline|volumes|network)?$/,
    subject:
      /^(?:status|ready|restarts|problem|source|volumes|sandbox|image|containers)$|^(?:volume|env):|^(?:configmaps|secrets)\//,
    to: 'details',
  },
  {
    from: /^etcd (?:members|request)?$/,
    subject:
      /^(?:members|etcd-\d|leader|follower|(?:pre)?candidate|quorum|commit|snapshot|role|term|timer|log|wal)(?::|$)/,
    to: 'details',
  },
  { from: /^kube-apiserver watches$/, subject: /^[^:]+$/, to: 'watchers' },
  { from: /^kube-controller-manager (?:compare)?$/, subject: /^[^:]+$/, to: 'loop' },
  {
    from: /^runtimes (?:chains)?$/,
    subject: /^(?:containers|image|restarts|survived|stopped)$/,
    to: 'details',
  },
  { from: /^ingress (?:routing)?$/, subject: /^(?:rules|matched-rule|default-backend)$/, to: 'details' },
  {
    from: /^(?:prometheus|alertmanager) $| pipeline$/,
    subject: /^(?:discovery|targets|scrape|samples|rule|alert|notification)$/,
    to: 'details',
  },
  {
    from: /^(?:logstash|log-agent) $| line$/,
    subject: /^(?:stdout|file|logstash|shard|search|fields)$/,
    to: 'details',
  },
];

export function viewForSubjects(kind: string, view: string, subjects: readonly string[]): string {
  const applies = ({ from, subject }: Redirect) =>
    from.test(`${kind} ${view}`) && subjects.some((one) => subject.test(one));
  return REDIRECTS.find(applies)?.to ?? view;
}
