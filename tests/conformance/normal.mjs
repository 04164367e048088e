// Masks what differs between any two runs of the same cluster (random name suffixes, UIDs, times, addresses)
// in kubectl's output and in objects, so that two runs can be compared.

const SAFE = '[bcdfghjklmnpqrstvwxz2456789]'; // the alphabet of apimachinery's rand.SafeEncodeString
const RULES = [
  [/\r/g, ''],
  [/https?:\/\/127\.0\.0\.1:\d+(?:\/[A-Za-z0-9_-]{16,})?/g, '<server>'],
  [/\b127\.0\.0\.1:\d+\b/g, '<server>'],
  [/\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b/g, '<uid>'],
  [/\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z\b/g, '<time>'],
  [
    /\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun), \d\d [A-Z][a-z]{2} \d{4} \d\d:\d\d:\d\d (?:\+0000|GMT|UTC)/g,
    '<time>',
  ],
  [/\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) [A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d UTC \d{4}/g, '<time>'],
  [/\b10\.244\.\d+\.0\/24\b/g, '<cidr>'],
  [/\b\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}\b(?!\/)/g, '<ip>'],
  [new RegExp(`-${SAFE}{8,10}-${SAFE}{5}\\b`, 'g'), '-<hash>-<rand>'],
  [new RegExp(`-${SAFE}{8,10}\\b`, 'g'), '-<hash>'],
  [new RegExp(`-${SAFE}{5}\\b`, 'g'), '-<rand>'],
  [new RegExp(`(hash[=:]\\s*"?)${SAFE}{8,10}\\b`, 'g'), '$1<hash>'],
  [/-\d{8}\b/g, '-<minute>'],
  [/\b[0-9a-f]{64}\b/g, '<id>'],
  [/\.[0-9a-f]{15,16}\b/g, '.<event>'],
  [/\(x\d+ over [^)]*\)/g, '(repeated)'],
  [/\b3[0-2]\d{3}\b/g, '<nodeport>'],
  [/(resourceVersion"?: ?)"?\d+"?/g, '$1<rv>'],
];
const AGE = /(?<![\w.=/-])\d+(?:d|h|m|s|ms)(?:\d+(?:h|m|s))?(?![\w.=/-])/g;

/** Text as any run would have printed it. */
export function normalText(text) {
  let s = text;
  for (const [from, to] of RULES) s = s.replace(from, to);
  return s
    .split('\n')
    .map((line) =>
      line
        .replace(AGE, '<age>')
        .replace(/[ \t]+/g, ' ')
        .trimEnd(),
    )
    .join('\n')
    .trim();
}

const KUBELET_EVENTS = /\bkubelet\b/;
const MACHINE_BLOCKS = /^(System Info|Addresses|Lease):$/;
const KUBELET_BLOCKS = /^(System Info|Addresses|Lease|Conditions):$/;

/**
 * kubectl's tables and descriptions, with the order that depends on random names or on the second taken out. `real`: the kubelets were real, so
 * compare what they said; `placed`: the story is about placement, so compare node names; `ordered`: keep the order of rows.
 */
export function normalOutput(text, { real = false, ordered = false, placed = false } = {}) {
  const json = asJson(text);
  if (json !== undefined) return JSON.stringify(normalObject(json, { real, placed }), null, 1);
  const blocks = (placed ? normalText(text) : unplaced(normalText(text))).split(/\n\n+/).map((block) => {
    const lines = block.split('\n');
    if (isHeader(lines[0]) && !ordered) return [lines[0], ...lines.slice(1).sort()].join('\n');
    return lines.join('\n');
  });
  return describe(blocks.join('\n\n'), real);
}

/** Where several nodes serve equally well, the scheduler picks one at random, so the name is masked. */
function unplaced(text) {
  const s = text
    .replace(/(Successfully assigned \S+ to) [\w.-]+/g, '$1 <node>')
    .replace(/^Node: [\w.-]+\//gm, 'Node: <node>/');
  return / NODE NOMINATED NODE/.test(s) ? s.replace(/ node-\d+ /g, ' <node> ') : s;
}

const isHeader = (line) => /^[A-Z][A-Z0-9 ()_-]+$/.test(line) && line.split(' ').length >= 2;

/** Inside a description: Events sorted, and lines about the host machine dropped. */
function describe(text, real) {
  const out = [];
  let skip = false;
  const blocksLeftOut = /^(QoS Class|PodCIDR):/m.test(text) ? KUBELET_BLOCKS : MACHINE_BLOCKS;
  const lines = text.split('\n');
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i];
    if (/^\S/.test(line)) skip = !real && blocksLeftOut.test(line);
    if (skip || /kwok\.x-k8s\.io/.test(line)) continue;
    if (
      /^ *(Container ID|Image ID|Started|Finished|Start Time|CreationTimestamp|AcquireTime|RenewTime|IP|IPs):/.test(
        line,
      )
    )
      continue;
    if (/^Events:$/.test(line)) {
      const rows = lines.slice(i + 1).filter((row) => real || !KUBELET_EVENTS.test(row));
      out.push(line, ...rows.slice(0, 2), ...rows.slice(2).sort());
      break;
    }
    out.push(line);
  }
  return out.join('\n').replace(/Events:\n Type Reason Age From Message\n -+ -+ -+ -+ -+$/, 'Events: <none>');
}

function asJson(text) {
  const s = text.trim();
  if (!(s.startsWith('{') || s.startsWith('['))) return undefined;
  try {
    return JSON.parse(s);
  } catch {
    return undefined;
  }
}

const DROP = new Set(['managedFields', 'uid', 'resourceVersion', 'selfLink']);
const DROP_UNLESS_REAL = new Set([
  'containerID',
  'imageID',
  'nodeInfo',
  'daemonEndpoints',
  'images',
  'allocatedResources',
  'hostIP',
  'hostIPs',
]);

const HASHES = new Set(['pod-template-hash', 'controller-revision-hash']);

/** What a simulated kubelet's status must say in any case; the rest is judged by the stories with a real kubelet. */
function essentialStatus(kind, status) {
  const brief = (c) => ({
    type: c.type,
    status: c.status,
    ...(kind === 'Pod' && c.type !== 'Ready' && c.reason ? { reason: c.reason, message: c.message } : {}),
  });
  if (kind === 'Node')
    return {
      capacity: status.capacity,
      allocatable: status.allocatable,
      conditions: (status.conditions ?? []).filter((c) => c.type === 'Ready').map(brief),
    };
  return {
    phase: status.phase,
    qosClass: status.qosClass,
    ...(status.nominatedNodeName ? { nominatedNodeName: status.nominatedNodeName } : {}),
    conditions: (status.conditions ?? [])
      .filter((c) => ['PodScheduled', 'Ready', 'DisruptionTarget'].includes(c.type))
      .map(brief),
  };
}

/** Upstream documentation is not kept in the recordings, so only its presence is compared. */
export const isDocumentation = (key, name, value) =>
  name === 'kubernetes.io/description' ||
  (key === 'columnDefinitions' && name === 'description' && value !== '');

/** The placeholder for a field whose value is not compared, if it is one. */
function placeholder(key, name, value, placed) {
  if (HASHES.has(name)) return '<hash>';
  if (name === 'nodeName' && !placed && typeof value === 'string') return '<node>';
  if (name === 'ca.crt') return '<certificate>';
  return isDocumentation(key, name, value) ? '<description>' : undefined;
}

function isDropped(key, name, { real, managed }) {
  if (DROP.has(name)) return !(managed && name === 'managedFields');
  if (real) return false;
  return (
    DROP_UNLESS_REAL.has(name) ||
    name.startsWith('kwok.x-k8s.io/') ||
    (key === 'status' && name === 'addresses')
  );
}

/** What cgroup v1 reports when there is no memory limit. */
const NO_LIMIT = '9007199254740988Ki';

function withoutHostDetails(value, key, real) {
  if (key === 'limits' && value.memory === NO_LIMIT)
    return Object.fromEntries(Object.entries(value).filter(([name]) => name !== 'memory'));
  if (key === 'resources' && value.limits?.memory === NO_LIMIT && Object.keys(value.limits).length === 1)
    return {};
  if (((!real && value.kind === 'Pod') || value.kind === 'Node') && key !== 'template' && value.status)
    return { ...value, status: essentialStatus(value.kind, value.status) };
  return value;
}

function normalFields(value, options, key) {
  const out = {};
  for (const name of Object.keys(value).sort()) {
    if (isDropped(key, name, options)) continue;
    const inner =
      placeholder(key, name, value[name], options.placed) ?? normalObject(value[name], options, name);
    if (
      inner &&
      typeof inner === 'object' &&
      !Array.isArray(inner) &&
      Object.keys(inner).length === 0 &&
      /^(annotations|labels)$/.test(name)
    )
      continue;
    out[normalText(name)] = inner;
  }
  return out;
}

/** Normalizes an object, and sorts the lists whose order has no meaning. */
export function normalObject(value, { real = false, managed = false, placed = false } = {}, key = '') {
  if (Array.isArray(value)) {
    const items = value.map((item) => normalObject(item, { real, managed, placed }, key));
    if (['conditions', 'ownerReferences', 'endpoints', 'items', 'podIPs'].includes(key))
      items.sort((a, b) => compareText(JSON.stringify(a), JSON.stringify(b)));
    return items;
  }
  if (value && typeof value === 'object')
    return normalFields(withoutHostDetails(value, key, real), { real, managed, placed }, key);
  if (typeof value === 'string') return normalText(value);
  if (typeof value === 'number' && value >= 30000 && value <= 32767) return '<nodeport>';
  return value;
}

export const compareText = (a, b) => (a < b ? -1 : a > b ? 1 : 0);

/** Paths and leaf values of a normalised object. */
export function leaves(value, path = '', out = new Map()) {
  if (value && typeof value === 'object')
    for (const [k, v] of Object.entries(value)) leaves(v, `${path}/${k}`, out);
  else out.set(path, value);
  return out;
}
