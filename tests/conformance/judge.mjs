#!/usr/bin/env node
// Runs the stories (stories/*.json) against a cluster with real kubectl. Compares kubectl's output and the
// final objects and Events with those of a real Kubernetes v1.36 (recordings/*.json). See README.md.
//
//   node judge.mjs --cluster 'npm run -s serve -- --control' --kubectl path/to/kubectl [--only id,id] [--report out.json] [--diff]
//                  [--stories DIR] [--recordings DIR] [--min 95]
//   node judge.mjs --record DIR …        writes recordings instead of comparing
import { spawn } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
  existsSync,
} from 'node:fs';
import { createInterface } from 'node:readline';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compareText, leaves, normalObject, normalOutput } from './normal.mjs';

const HERE = dirname(fileURLToPath(import.meta.url));
const STEP_LIMIT_IN_MS = 120_000;
const KINDS = [
  'pods',
  'replicasets.apps',
  'deployments.apps',
  'statefulsets.apps',
  'daemonsets.apps',
  'controllerrevisions.apps',
  'jobs.batch',
  'cronjobs.batch',
  'services',
  'endpoints',
  'endpointslices.discovery.k8s.io',
  'configmaps',
  'secrets',
  'serviceaccounts',
  'resourcequotas',
  'limitranges',
  'persistentvolumes',
  'persistentvolumeclaims',
  'horizontalpodautoscalers.autoscaling',
  'poddisruptionbudgets.policy',
  'ingresses.networking.k8s.io',
  'roles.rbac.authorization.k8s.io',
  'rolebindings.rbac.authorization.k8s.io',
  'nodes',
  'namespaces',
];
const SETUP = new Set(['kube-system', 'kube-public', 'kube-node-lease']);

/** The cluster under test: a command that speaks JSON lines on its standard input and output. */
class Cluster {
  constructor(command, nodes, real) {
    this.dir = mkdtempSync(join(tmpdir(), 'judge-'));
    const file = join(this.dir, 'nodes.json');
    writeFileSync(file, JSON.stringify(nodes));
    this.child = spawn('bash', ['-c', `exec ${command} --nodes-file ${file}${real ? ' --real' : ''}`], {
      stdio: ['pipe', 'pipe', 'inherit'],
      detached: true,
    });
    this.waiting = [];
    this.early = [];
    createInterface({ input: this.child.stdout }).on('line', (line) => {
      if (!line.startsWith('{')) return;
      const answer = JSON.parse(line);
      const next = this.waiting.shift();
      if (next) next.ok(answer);
      else this.early.push(answer);
    });
    this.child.on('exit', (code) => {
      this.gone = `the cluster command ended with ${code}`;
      for (const w of this.waiting.splice(0)) w.no(new Error(this.gone));
    });
  }
  answer(limitInMs) {
    if (this.early.length) return Promise.resolve(this.early.shift());
    if (this.gone) return Promise.reject(new Error(this.gone));
    return new Promise((ok, no) => {
      const timer = setTimeout(
        () => no(new Error(`no answer from the cluster in ${limitInMs} ms`)),
        limitInMs,
      );
      this.waiting.push({
        ok: (v) => {
          clearTimeout(timer);
          ok(v);
        },
        no: (e) => {
          clearTimeout(timer);
          no(e);
        },
      });
    });
  }
  async ready() {
    this.kubeconfig = (await this.answer(180_000)).kubeconfig;
  }
  ask(question, limitInMs = 600_000) {
    this.child.stdin.write(`${JSON.stringify(question)}\n`);
    return this.answer(limitInMs);
  }
  async stop() {
    if (!this.gone) {
      try {
        this.child.stdin.end();
      } catch {
        /* it has gone */
      }
      await Promise.race([
        new Promise((ok) => this.child.on('exit', ok)),
        new Promise((ok) => setTimeout(ok, 15_000).unref()),
      ]);
    }
    if (!this.gone)
      try {
        process.kill(-Number(this.child.pid), 'SIGKILL');
      } catch {
        /* it has gone */
      }
    rmSync(this.dir, { recursive: true, force: true });
  }
}

function environment(cluster, kubectl) {
  return {
    PATH: `${dirname(kubectl)}${delimiter}${process.env.PATH}`,
    HOME: cluster.dir,
    KUBECONFIG: cluster.kubeconfig,
    TZ: 'UTC',
    LANG: 'C.UTF-8',
  };
}

/** One shell command line; resolves to what it printed and its exit code. */
function shell(command, env, input = '') {
  return new Promise((ok) => {
    const child = spawn('bash', ['-o', 'pipefail', '-c', command], { env, cwd: env.HOME });
    let out = '',
      err = '';
    child.stdout.on('data', (d) => {
      out += d;
    });
    child.stderr.on('data', (d) => {
      err += d;
    });
    const timer = setTimeout(() => {
      err += '\n[killed: it took too long]';
      child.kill('SIGKILL');
    }, STEP_LIMIT_IN_MS);
    child.on('close', (code, signal) => {
      clearTimeout(timer);
      ok({ code: code ?? signal, out, err });
    });
    child.stdin.on('error', () => {});
    child.stdin.end(input);
  });
}

async function play(story, { command, kubectl }) {
  const cluster = new Cluster(command, story.nodes, story.real);
  const steps = [];
  const background = [];
  try {
    await cluster.ready();
    const env = environment(cluster, kubectl);
    for (const [index, step] of story.steps.entries()) {
      const [[kind, value]] = Object.entries(step);
      if (kind === 'settle') await cluster.ask({ settle: seconds(value) });
      else if (kind === 'wait') await cluster.ask({ advance: seconds(value) });
      else if (kind === 'nodeDown') await cluster.ask({ nodeDown: value });
      else if (kind === 'bg') {
        const child = spawn('bash', ['-c', `exec ${value}`], { env, cwd: env.HOME, detached: true });
        const entry = { index, kind, input: value, out: '', err: '', code: 0 };
        child.stdout.on('data', (d) => {
          entry.out += d;
        });
        child.stderr.on('data', (d) => {
          entry.err += d;
        });
        background.push({ child, entry });
        steps.push(entry);
        await new Promise((ok) => setTimeout(ok, 1500));
      } else if (kind === 'apply' || kind === 'applyFails')
        steps.push({ index, kind, input: value, ...(await shell('kubectl apply -f -', env, value)) });
      else if (!value.startsWith('#'))
        steps.push({ index, kind, input: value, ...(await shell(value, env)) });
    }
    await cluster.ask({ settle: 2 });
    const objects = await finalObjects(env);
    for (const { child } of background)
      try {
        process.kill(-Number(child.pid), 'SIGTERM');
      } catch {
        /* it has ended */
      }
    return { steps, ...objects };
  } finally {
    await cluster.stop();
  }
}

const seconds = (text) => (text.endsWith('ms') ? Number.parseFloat(text) / 1000 : Number.parseFloat(text));

/** Every object outside the cluster's own set-up, and the Events, as the API shows them at the end. */
async function finalObjects(env) {
  const listed = await shell(`kubectl get ${KINDS.join(',')} -A -o json --ignore-not-found`, env);
  const events = await shell('kubectl get events -A -o json', env);
  const items = listed.code === 0 && listed.out ? JSON.parse(listed.out).items : [];
  return {
    objects: items.filter(
      (o) =>
        !SETUP.has(o.metadata.namespace ?? '') && !(o.kind === 'Namespace' && SETUP.has(o.metadata.name)),
    ),
    events: (events.code === 0 && events.out ? JSON.parse(events.out).items : []).filter(
      (e) => !SETUP.has(e.metadata.namespace),
    ),
  };
}

const eventLine = (e) =>
  `${e.type} ${e.involvedObject?.kind} ${e.involvedObject?.name} ${e.reason}: ${e.message} [${e.source?.component || e.reportingComponent}]`;
const isKubelet = (e) => (e.source?.component || e.reportingComponent) === 'kubelet';

/** The comparable form of a played story. */
function normal(story, played) {
  const { real, placed } = story;
  const watchish = (input) => / -w\b|--watch|--sort-by|rollout (status|history)/.test(input);
  return {
    steps: played.steps.map((s) => ({
      index: s.index,
      kind: s.kind,
      input: s.input,
      failed: s.code !== 0,
      out: normalOutput(s.out, { real, placed, ordered: watchish(s.input) }),
      err: normalOutput(s.err, { real, placed, ordered: true }),
    })),
    objects: grouped(
      played.objects.map((o) => {
        const n = normalObject(o, { real, placed });
        return [`${n.kind} ${n.metadata.namespace ?? ''}/${n.metadata.name}`, n];
      }),
    ),
    events: [
      ...new Set(
        played.events
          .filter(
            (e) =>
              (real ? e.involvedObject?.kind !== 'Node' : !isKubelet(e)) &&
              e.reason !== 'CIDRAssignmentFailed',
          )
          .map((e) => normalOutput(eventLine(e), { real, placed, ordered: true })),
      ),
    ].sort(compareText),
  };
}

function grouped(pairs) {
  const out = {};
  for (const [key, value] of pairs) (out[key] ??= []).push(value);
  for (const list of Object.values(out))
    list.sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1));
  return Object.fromEntries(Object.entries(out).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Masks what depends on the recording machine: the API server's port and a real node's capacity. */
function ownMachineOut(story, found) {
  for (const [path, value] of found) {
    if (/\/(port|targetPort)$/.test(path) && [6443, 21003, 21103, 21203].includes(value))
      found.set(path, '<server port>');
    if (story.real && /\/status\/(capacity|allocatable)\//.test(path)) found.delete(path);
  }
  return found;
}

/** One row per step, object and Event, except those that varied between two runs of the real cluster. */
function compare(story, ours, theirs, unstable) {
  const rows = [];
  for (const step of theirs.steps) {
    const name = `step ${step.index}`;
    if (unstable.has(name)) continue;
    const mine = ours.steps.find((s) => s.index === step.index) ?? {};
    const text = (s) => `exit ${s.failed ? 'non-zero' : '0'}\n${s.out}\n--- stderr\n${s.err}`;
    rows.push({
      story: story.id,
      what: 'step',
      name,
      input: step.input,
      equal: text(mine) === text(step),
      ours: text(mine),
      theirs: text(step),
    });
  }
  for (const [key, list] of Object.entries(theirs.objects)) {
    if (unstable.has(`object ${key}`)) continue;
    const a = ownMachineOut(story, leaves(ours.objects[key] ?? [])),
      b = ownMachineOut(story, leaves(list));
    const bad = [...new Set([...a.keys(), ...b.keys()])].filter((path) => a.get(path) !== b.get(path));
    rows.push({
      story: story.id,
      what: 'object',
      name: key,
      equal: bad.length === 0,
      ours: bad.map((p) => `${p} = ${JSON.stringify(a.get(p))}`).join('\n'),
      theirs: bad.map((p) => `${p} = ${JSON.stringify(b.get(p))}`).join('\n'),
    });
  }
  for (const line of new Set([...theirs.events, ...ours.events])) {
    if (unstable.has(`event ${line}`)) continue;
    const there = theirs.events.includes(line),
      here = ours.events.includes(line);
    rows.push({
      story: story.id,
      what: 'event',
      name: line,
      equal: there && here,
      ours: here ? line : '(none)',
      theirs: there ? line : '(none)',
    });
  }
  return rows;
}

function options(argv) {
  const o = { stories: join(HERE, 'stories'), recordings: join(HERE, 'recordings'), kubectl: 'kubectl' };
  for (let i = 0; i < argv.length; i++) {
    if (argv[i] === '--diff') o.diff = true;
    else if (argv[i].startsWith('--') && i + 1 < argv.length) o[argv[i].slice(2)] = argv[++i];
    else throw new Error(`unknown argument ${argv[i]}`);
  }
  if (!o.cluster)
    throw new Error('--cluster COMMAND is needed: the command that starts the cluster under test');
  o.kubectl = o.kubectl.includes('/') ? resolve(o.kubectl) : o.kubectl;
  return o;
}

function printDifferences(rows) {
  for (const row of rows.filter((r) => !r.equal))
    console.log(
      `\n### ${row.story} ${row.what} ${row.name}${row.input ? `\n$ ${row.input}` : ''}\n--- real\n${row.theirs}\n--- ours\n${row.ours}`,
    );
}

async function main() {
  const o = options(process.argv.slice(2));
  const only = o.only ? new Set(o.only.split(',')) : undefined;
  const stories = readdirSync(o.stories)
    .filter((f) => f.endsWith('.json'))
    .sort()
    .map((f) => JSON.parse(readFileSync(join(o.stories, f), 'utf8')))
    .filter((s) => !only || only.has(s.id));
  if (stories.length === 0) throw new Error('no story to play');
  const rows = [];
  for (const story of stories) {
    const began = Date.now();
    let played;
    try {
      played = await play(story, { command: o.cluster, kubectl: o.kubectl });
    } catch (error) {
      console.error(`${story.id}: ${error.message}`);
      played = { steps: [], objects: [], events: [] };
    }
    if (o.record) {
      record(o.record, story, played);
      console.log(
        `${story.id}: ${played.steps.length} steps, ${played.objects.length} objects, ${played.events.length} events, ${Date.now() - began} ms`,
      );
      continue;
    }
    const file = join(o.recordings, `${story.id}.json`);
    if (!existsSync(file)) {
      console.error(`${story.id}: no recording`);
      continue;
    }
    const recording = JSON.parse(readFileSync(file, 'utf8'));
    const found = compare(story, normal(story, played), recording.normal, new Set(recording.unstable));
    rows.push(...found);
    if (o.diff) printDifferences(found);
    console.log(
      `${story.id.padEnd(20)} ${share(found, 'step')}  ${share(found, 'object')}  ${share(found, 'event')}  ${Date.now() - began} ms`,
    );
  }
  if (o.record) return;
  console.log(
    `\nsteps ${share(rows, 'step')}, objects ${share(rows, 'object')}, events ${share(rows, 'event')}`,
  );
  if (o.report) writeFileSync(o.report, JSON.stringify(rows, null, 1));
  const steps = rows.filter((r) => r.what === 'step');
  if (o.min && (100 * steps.filter((r) => r.equal).length) / Math.max(1, steps.length) < Number(o.min))
    process.exitCode = 1;
}

function share(rows, what) {
  const of = rows.filter((r) => r.what === what);
  return `${of.filter((r) => r.equal).length}/${of.length}`;
}

/** A second recording of the same story marks what a real cluster does differently from itself. */
function record(dir, story, played) {
  mkdirSync(dir, { recursive: true });
  const file = join(dir, `${story.id}.json`);
  const now = normal(story, played);
  const before = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
  const unstable = new Set(before?.unstable);
  if (before)
    for (const row of [
      ...compare(story, now, before.normal, new Set()),
      ...compare(story, before.normal, now, new Set()),
    ])
      if (!row.equal) unstable.add(`${row.what === 'step' ? '' : `${row.what} `}${row.name}`);
  const kept = before ? before.normal : now;
  writeFileSync(
    file,
    `${JSON.stringify({ id: story.id, unstable: [...unstable].sort(compareText), normal: kept }, null, 1)}\n`,
  );
}

main().catch((error) => {
  console.error(error.message);
  process.exitCode = 2;
});
