/** A real etcd, kube-apiserver and kube-scheduler on loopback, without controllers or kubelets. */
import { spawn } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { vi } from 'vitest';
import { freePort } from '../../../scripts/browser/free-port.ts';
import { findServerProgram, type ServerProgram } from '../../../scripts/check/server-programs.ts';

export interface Running {
  /** Its stderr so far. */
  readonly lines: readonly string[];
  readonly closed: Promise<unknown>;
  readonly stop: () => Promise<unknown>;
}

export class ControlPlane {
  readonly #programs = {
    etcd: findServerProgram('etcd'),
    'kube-apiserver': findServerProgram('kube-apiserver'),
    'kube-scheduler': findServerProgram('kube-scheduler'),
  };
  readonly #directory = mkdtempSync(join(tmpdir(), 'control-plane-'));
  readonly #certificate = join(this.#directory, 'apiserver.crt');
  readonly #token = randomUUID();
  readonly #running: Running[] = [];
  #server = '';
  kubeconfig = '';

  #write(name: string, content: string | Buffer): string {
    const path = join(this.#directory, name);
    writeFileSync(path, content);
    return path;
  }

  #run(name: ServerProgram, flags: Readonly<Record<string, string | number>>): Running {
    const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
    // An empty environment, so that no variable points it at another cluster.
    const child = spawn(this.#programs[name], args, {
      env: { PATH: process.env['PATH'] },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    const lines: string[] = [];
    createInterface(child.stderr).on('line', (line) => lines.push(line));
    const closed = once(child, 'close');
    const stop = () => {
      child.kill('SIGKILL');
      return closed;
    };
    this.#running.push({ lines, closed, stop });
    return { lines, closed, stop };
  }

  async start(): Promise<void> {
    const [clientPort, peerPort, port] = await Promise.all([freePort(), freePort(), freePort()]);
    const [clients, peers] = [`http://127.0.0.1:${clientPort}`, `http://127.0.0.1:${peerPort}`];
    this.#server = `https://127.0.0.1:${port}`;
    this.#run('etcd', {
      'data-dir': join(this.#directory, 'etcd'),
      'listen-client-urls': clients,
      'advertise-client-urls': clients,
      'listen-peer-urls': peers,
      'initial-advertise-peer-urls': peers,
      'initial-cluster': `default=${peers}`,
    });
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    const key = this.#write('sa.key', privateKey.export({ type: 'pkcs1', format: 'pem' }));
    this.#run('kube-apiserver', {
      'etcd-servers': clients,
      'cert-dir': this.#directory,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'secure-port': port,
      'endpoint-reconciler-type': 'none',
      'anonymous-auth': 'false',
      'token-auth-file': this.#write('tokens.csv', `${this.#token},test,test,system:masters`),
      'service-account-issuer': this.#server,
      'service-account-key-file': key,
      'service-account-signing-key-file': key,
      // These rely on controllers.
      'disable-admission-plugins': 'ServiceAccount,TaintNodesByCondition,StorageObjectInUseProtection',
    });
    const kubeconfig = {
      clusters: [
        { name: 'test', cluster: { server: this.#server, 'certificate-authority': this.#certificate } },
      ],
      users: [{ name: 'test', user: { token: this.#token } }],
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
      'current-context': 'test',
    };
    this.kubeconfig = this.#write('kubeconfig', JSON.stringify(kubeconfig));
    await vi
      .waitFor(() => this.call('GET', '/api/v1/namespaces/default'), { timeout: 90_000, interval: 500 })
      .catch((cause: unknown) => {
        const logs = this.#running.flatMap(({ lines }) => lines.slice(-5));
        throw new Error(`kube-apiserver did not start:\n${logs.join('\n')}`, { cause });
      });
  }

  /** Its log is JSON, and includes every score. */
  runScheduler(configuration: string): Running {
    return this.#run('kube-scheduler', {
      config: this.#write('scheduler.yaml', configuration),
      master: this.#server,
      'secure-port': 0,
      'logging-format': 'json',
      v: 10,
    });
  }

  async call<T>(method: string, path: string, body?: object): Promise<T> {
    const headers = {
      authorization: `Bearer ${this.#token}`,
      'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
    };
    const sent = request(this.#server + path, { method, headers, ca: readFileSync(this.#certificate) });
    const [response] = (await once(sent.end(body && JSON.stringify(body)), 'response')) as [IncomingMessage];
    const answer = await text(response);
    if ((response.statusCode ?? 500) >= 300) throw new Error(`${method} ${path}: ${answer}`);
    return JSON.parse(answer) as T;
  }

  async stop(): Promise<void> {
    await Promise.all(this.#running.map(({ stop }) => stop()));
    rmSync(this.#directory, { recursive: true, force: true });
  }
}
