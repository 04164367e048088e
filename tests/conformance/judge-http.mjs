#!/usr/bin/env node
// Plays HTTP requests (http/*.json) against a cluster's API server and compares the raw answers (status, content type, some
// headers, normalised body) with those of a real Kubernetes v1.36 (http-recordings/*.json). Needs Node 20 and nothing else.
//
//   node judge-http.mjs --cluster 'npm run -s serve -- --control' [--only id,id] [--report out.json] [--diff]
//                       [--cases DIR] [--recordings DIR] [--min 95]
//   node judge-http.mjs --record DIR …   writes recordings instead of comparing; a second time marks what is unstable
//
// A case file: {id, about, nodes, requests: [request, …]}. One fresh cluster per file; requests go out one after another.
//   {settle: seconds}                    waits until nothing has changed for so long
//   {id, method, path, headers?, body?, as?, capture?, compare?, pick?, managed?}
//     body     an object (sent as JSON) or a string (sent as it is); Content-Type is application/json unless headers say otherwise
//     as       "user" or {user, groups, uid, extra: {key: [value]}}: impersonation headers
//     capture  {name: "/json/pointer"} into the answer, for ${name} in later paths, headers and bodies; ${x*1000} is 1000 times x
//     compare  "text": the body's layout counts too; "head": no body; otherwise JSON is compared as JSON
//     pick     JSON pointer: only that part of the answer's body is compared
//     managed  true: metadata.managedFields is compared too
// A request whose path has watch=true or /watch/ is read until the server ends it; its body is the list of its events.
import { spawn } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { createInterface } from 'node:readline';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compareText, isDocumentation, normalObject, normalText } from './normal.mjs';

const HERE = dirname(fileURLToPath(import.meta.url));
const REQUEST_LIMIT_IN_MS = 40_000;
const HEADERS = ['retry-after', 'warning', 'location', 'allow']; // and whether there is an ETag

/** The cluster under test: a command that speaks JSON lines on its standard input and output (as for judge.mjs). */
class Cluster {
  constructor(command, nodes) {
    this.dir = mkdtempSync(join(tmpdir(), 'judge-http-'));
    writeFileSync(join(this.dir, 'nodes.json'), JSON.stringify(nodes));
    this.child = spawn('bash', ['-c', `exec ${command} --nodes-file ${join(this.dir, 'nodes.json')}`], {
      stdio: ['pipe', 'pipe', 'inherit'],
      detached: true,
    });
    Object.assign(this, { waiting: [], early: [] });
    createInterface({ input: this.child.stdout }).on('line', (line) => {
      if (!line.startsWith('{')) return;
      const answer = JSON.parse(line),
        next = this.waiting.shift();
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
    this.access = access(readFileSync((await this.answer(180_000)).kubeconfig, 'utf8'));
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
    this.access?.agent.destroy();
    rmSync(this.dir, { recursive: true, force: true });
  }
}

/** What a kubeconfig (JSON, or YAML with one cluster and one user) says about reaching the server. */
function access(text) {
  const field = (name) => new RegExp(`["']?\\b${name}["']?\\s*:\\s*["']?([^"'\\s,}]+)`).exec(text)?.[1];
  const pem = (name) => (field(name) ? Buffer.from(field(name), 'base64').toString() : undefined);
  const url = new URL(field('server'));
  const secure = url.protocol === 'https:',
    client = secure ? https : http;
  const agent = new client.Agent({
    keepAlive: true,
    ...(secure
      ? { rejectUnauthorized: false, cert: pem('client-certificate-data'), key: pem('client-key-data') }
      : {}),
  });
  return {
    client,
    agent,
    host: url.hostname,
    port: url.port || (secure ? 443 : 80),
    prefix: url.pathname.replace(/\/+$/, ''),
    token: field('token'),
  };
}

/** One request; resolves to {status, headers, text}. A server that does not end its answer is cut off and said to be so. */
function send({ client, agent, host, port, prefix, token }, { method, path, headers, body }) {
  return new Promise((ok) => {
    let done = false;
    const finish = (answer) => {
      if (!done) {
        done = true;
        clearTimeout(timer);
        ok(answer);
      }
    };
    const all = {
      ...(token ? { Authorization: `Bearer ${token}` } : {}),
      Accept: 'application/json',
      ...headers,
    };
    if (body !== undefined) all['Content-Length'] = Buffer.byteLength(body);
    for (const [name, value] of Object.entries(all)) if (value === null) delete all[name];
    const request = client.request(
      { agent, host, port, method, path: prefix + path, headers: all },
      (response) => {
        const chunks = [];
        const answer = () => ({
          status: response.statusCode,
          headers: response.headers,
          text: Buffer.concat(chunks).toString(),
        });
        response
          .on('data', (d) => chunks.push(d))
          .on('end', () => finish(answer()))
          .on('error', () => finish({ ...answer(), broken: true }));
        cut = () => {
          finish({ ...answer(), endless: true });
          request.destroy();
        };
      },
    );
    let cut = () => {
      finish({ status: 0, headers: {}, text: 'no answer' });
      request.destroy();
    };
    const timer = setTimeout(() => cut(), REQUEST_LIMIT_IN_MS);
    request
      .on('error', (error) =>
        finish({ status: 0, headers: {}, text: `no answer: ${error.code ?? error.message}` }),
      )
      .end(body);
  });
}

/** ${name} is a captured value, ${x*1000} is x a thousand times; in strings at any depth. */
function filled(value, captured) {
  if (typeof value === 'string')
    return value
      .replace(/\$\{(.)\*(\d+)\}/gs, (_, c, n) => c.repeat(Number(n)))
      .replace(/\$\{(\w+)\}/g, (all, name) => captured[name] ?? all);
  if (Array.isArray(value)) return value.map((v) => filled(v, captured));
  if (value && typeof value === 'object')
    return Object.fromEntries(
      Object.entries(value).map(([k, v]) => [filled(k, captured), filled(v, captured)]),
    );
  return value;
}

function impersonation(as) {
  if (!as) return {};
  const { user, groups, uid, extra } = typeof as === 'string' ? { user: as } : as;
  return {
    ...(user ? { 'Impersonate-User': user } : {}),
    ...(groups ? { 'Impersonate-Group': groups } : {}),
    ...(uid ? { 'Impersonate-Uid': uid } : {}),
    ...Object.fromEntries(Object.entries(extra ?? {}).map(([k, v]) => [`Impersonate-Extra-${k}`, v])),
  };
}
const at = (value, pointer) =>
  pointer
    .split('/')
    .slice(1)
    .reduce((v, part) => v?.[part.replace(/~1/g, '/').replace(/~0/g, '~')], value);
const parsed = (text) => {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
};

/** Plays one case file; resolves to [{id, request, answer}]. */
async function play(file, command) {
  const cluster = new Cluster(command, file.nodes);
  const captured = {},
    played = [];
  try {
    await cluster.ready();
    for (const request of file.requests) {
      if (request.settle !== undefined) {
        await cluster.ask({ settle: request.settle });
        continue;
      }
      const { method = 'GET', path, headers, body, as } = filled(request, captured);
      const text = body === undefined || typeof body === 'string' ? body : JSON.stringify(body);
      const answer = await send(cluster.access, {
        method,
        path,
        body: text,
        headers: {
          ...(text === undefined ? {} : { 'Content-Type': 'application/json' }),
          ...impersonation(as),
          ...headers,
        },
      });
      for (const [name, pointer] of Object.entries(request.capture ?? {}))
        captured[name] = at(parsed(answer.text), pointer);
      played.push({ request, answer });
    }
    return played;
  } finally {
    await cluster.stop();
  }
}
const TEXT_RULES = [
  [/(current: |too old resource version: \d+ \(|in record \(|resourceVersion\\*": ?\\*")\d+\b/g, '$1<rv>'],
  [/Invalid value: "\{\\"(?:[^"\\]|\\.)*"/g, 'Invalid value: <object>'],
  [/\b\d{1,3}(?:\.\d{1,3}){3}:\d+\b/g, '<server>'],
  [/\bhash=[0-9A-Za-z_-]+/g, 'hash=<hash>'],
  [/eyJ[A-Za-z0-9_-]+\.[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)?/g, '<token>'],
  [/goroutine \d+[^]*$/g, '<stack>'],
];
const AGE_OR_QUANTITY = /(?<![\w.=/-])(\d+)((?:d|h|m|s|ms)(?:\d+(?:h|m|s))?)(?![\w.=/-])/g;

/** A string as any run would have given it. Only in a table's cells is 5m an age; elsewhere it is a quantity (a word joiner hides it from normalText). */
function oneLine(text, isCell = false) {
  let s = isCell ? text : text.replace(AGE_OR_QUANTITY, '$1\u2060$2');
  for (const [from, to] of TEXT_RULES) s = s.replace(from, to);
  return normalText(s).replace(/\u2060/g, '');
}

/** The part of an answer that a request asks to compare; an error is compared whole. */
const picked = (json, pointer) =>
  pointer === undefined || (json.kind === 'Status' && json.status === 'Failure')
    ? json
    : (at(json, pointer) ?? '<absent>');

/** Go walks maps in random order, so several validation errors come in any order: they are sorted, and their copy in the message is left out. */
const sortedCauses = (s) => ({
  ...s,
  message: s.message.replace(/ is invalid: \[[^]*\]$/, ' is invalid: [<causes>]'),
  details: {
    ...s.details,
    causes: [...s.details.causes].sort((a, b) => (a.field + a.message < b.field + b.message ? -1 : 1)),
  },
});

function comparable(value, key) {
  if ((value.kind === 'Pod' || value.kind === 'Node') && value.status && key !== 'template')
    return { ...value, status: normalObject({ kind: value.kind, status: value.status }).status };
  return value.kind === 'Status' && value.reason === 'Invalid' && value.details?.causes?.length > 1
    ? sortedCauses(value)
    : value;
}

function wireFields(value, managed, key) {
  const out = {};
  for (const name of Object.keys(value).sort()) {
    if (name.startsWith('kwok.x-k8s.io/') || (name === 'managedFields' && !managed)) continue;
    const inner = value[name];
    if (name === 'resourceVersion' && /^[1-9]\d*$/.test(inner)) out[name] = '<rv>';
    else if (name === 'continue' && inner) out[name] = '<continue>';
    else if (name === 'ca.crt' && typeof inner === 'string') out[name] = '<certificate>';
    else if (isDocumentation(key, name, inner)) out[name] = '<description>';
    else out[oneLine(name)] = wire(inner, managed, name);
  }
  return out;
}

/** Normalizes a JSON response. Unlike normalObject, it keeps list order and whether UIDs and resource versions are set. */
function wire(value, managed, key = '') {
  if (Array.isArray(value)) {
    return key === 'conditions'
      ? value
          .map((v) => wire(v, managed, key))
          .sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1))
      : value.map((v) => wire(v, managed, key));
  }
  if (value && typeof value === 'object') return wireFields(comparable(value, key), managed, key);
  if (typeof value === 'string') return oneLine(value, key === 'cells');
  return typeof value === 'number' && value >= 30000 && value <= 32767 ? '<nodeport>' : value;
}

/** The comparable form of one answer. */
function normal(request, answer) {
  const type = (answer.headers['content-type'] ?? '').replace(/\s+/g, '');
  const headers = Object.fromEntries(
    HEADERS.filter((h) => answer.headers[h] !== undefined).map((h) => [h, oneLine(answer.headers[h])]),
  );
  if (answer.headers.etag !== undefined) headers.etag = '<etag>';
  const out = {
    status: answer.status,
    type,
    headers,
    ...(answer.endless ? { endless: true } : {}),
    ...(answer.broken ? { broken: true } : {}),
  };
  if (request.compare === 'head') return out;
  return { ...out, ...normalBody(request, answer.text, type) };
}

function normalBody(request, text, type) {
  const json = request.compare === 'text' ? undefined : parsed(text);
  const lines =
    request.compare !== 'text' && /[?&]watch=(true|1)\b|\/watch\//.test(request.path)
      ? text.split('\n').filter(Boolean).map(parsed)
      : undefined;
  if (lines?.length && lines.every((l) => l?.type && l.object))
    return { events: lines.map((l) => wire(l, request.managed)) };
  if (json !== undefined) return { body: wire(picked(json, request.pick), request.managed) };
  return { body: /protobuf|cbor/.test(type) ? '<binary>' : oneLine(text) };
}

function options(argv) {
  const o = { cases: join(HERE, 'http'), recordings: join(HERE, 'http-recordings') };
  for (let i = 0; i < argv.length; i++) {
    if (argv[i] === '--diff') o.diff = true;
    else if (argv[i].startsWith('--') && i + 1 < argv.length) o[argv[i].slice(2)] = argv[++i];
    else throw new Error(`unknown argument ${argv[i]}`);
  }
  if (!o.cluster)
    throw new Error('--cluster COMMAND is needed: the command that starts the cluster under test');
  return o;
}

async function main() {
  const o = options(process.argv.slice(2));
  const only = o.only ? new Set(o.only.split(',')) : undefined,
    rows = [];
  const files = readdirSync(o.cases)
    .filter((f) => f.endsWith('.json'))
    .sort()
    .map((f) => JSON.parse(readFileSync(join(o.cases, f), 'utf8')))
    .filter((f) => !only || only.has(f.id));
  if (files.length === 0) throw new Error('no case file to play');
  if (o.record) mkdirSync(o.record, { recursive: true });
  for (const file of files) {
    const began = Date.now();
    let played = [];
    try {
      played = await play(file, o.cluster);
    } catch (error) {
      console.error(`${file.id}: ${error.message}`);
    }
    if (o.record) {
      if (played.length)
        console.log(`${file.id}: ${record(o.record, file, played)}, ${Date.now() - began} ms`);
      continue;
    }
    const recorded = join(o.recordings, `${file.id}.json`);
    if (!existsSync(recorded)) {
      console.error(`${file.id}: no recording`);
      continue;
    }
    const found = compare(file, played, JSON.parse(readFileSync(recorded, 'utf8')));
    rows.push(...found);
    if (o.diff)
      for (const row of found.filter((r) => !r.equal))
        console.log(
          `\n### ${row.file} ${row.name}: ${row.input}\n--- real\n${row.theirs}\n--- ours\n${row.ours}`,
        );
    console.log(`${file.id.padEnd(24)} ${share(found)}  ${Date.now() - began} ms`);
  }
  if (o.record) return;
  const percent = (100 * rows.filter((r) => r.equal).length) / Math.max(1, rows.length);
  console.log(`\nrequests ${share(rows)}, ${percent.toFixed(1)} %`);
  if (o.report) writeFileSync(o.report, JSON.stringify(rows, null, 1));
  if (o.min && percent < Number(o.min)) process.exitCode = 1;
}
const share = (rows) => `${rows.filter((r) => r.equal).length}/${rows.length}`;
const printed = (form) => JSON.stringify(form, null, 1);
const described = (request) =>
  `${request.method ?? 'GET'} ${request.path}${request.as ? ` as ${JSON.stringify(request.as)}` : ''}`;

/** One row per request on which a real server agrees with itself. */
function compare(file, played, recording) {
  const unstable = new Set(recording.unstable);
  const mine = new Map(played.map(({ request, answer }) => [request.id, printed(normal(request, answer))]));
  return file.requests
    .filter((r) => r.id && recording.normal[r.id] && !unstable.has(r.id))
    .map((request) => {
      const ours = mine.get(request.id) ?? '(none)',
        theirs = printed(recording.normal[request.id]);
      return {
        file: file.id,
        name: request.id,
        input: described(request),
        equal: ours === theirs,
        ours,
        theirs,
      };
    });
}

/** A second recording of the same file marks the requests that a real server answers differently from itself. */
function record(dir, file, played) {
  const path = join(dir, `${file.id}.json`);
  const before = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : undefined;
  const now = Object.fromEntries(played.map(({ request, answer }) => [request.id, normal(request, answer)]));
  const unstable = new Set([
    ...(before?.unstable ?? []),
    ...Object.keys(now).filter((id) => before?.normal[id] && printed(before.normal[id]) !== printed(now[id])),
  ]);
  writeFileSync(
    path,
    `${JSON.stringify({ id: file.id, recordings: (before?.recordings ?? 0) + 1, unstable: [...unstable].sort(compareText), normal: { ...now, ...before?.normal } }, null, 1)}\n`,
  );
  return `${played.length} requests, ${unstable.size} unstable`;
}

main().catch((error) => {
  console.error(error.message);
  process.exitCode = 2;
});
