import { describe, expect, it } from 'vitest';
import { streamSeed, WordStream } from '../../../../../base/hashing/random-stream.ts';
import type { CorednsConfig } from '../config.ts';
import { readCorefile } from './corefile.ts';
import { fingerprintOf } from './fingerprint.ts';

const KUBEADM = `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30
    loop
    reload
    loadbalance
}
`;

const read = (text: string, files: Readonly<Record<string, string>> = {}) =>
  readCorefile({ text, file: 'Corefile', files: { '/etc/resolv.conf': 'nameserver 192.0.2.1\n', ...files } });

const complaint = (text: string) => {
  const config = read(text);
  return 'error' in config ? config.error : 'none';
};

const inBlock = (lines: string) => `. {\n${lines}\n}\n`;

describe('a Corefile', () => {
  it('gives the plugins in the order of CoreDNS, not of the file', () => {
    const config = read(KUBEADM) as CorednsConfig;
    expect(config.sites).toHaveLength(1);
    expect(config.sites[0]?.plugins.map(({ plugin }) => plugin)).toEqual([
      'prometheus',
      'errors',
      'loadbalance',
      'cache',
      'kubernetes',
      'loop',
      'forward',
    ]);
    expect(config.health).toEqual({ port: 8080, lameduckInUs: 5_000_000 });
    expect(config.sites[0]?.plugins.at(-1)).toMatchObject({
      servers: ['192.0.2.1:53'],
      concurrentMax: 1000,
    });
  });

  // Every cluster that kubeadm set up before 1.32 has this hash in the log of its CoreDNS.
  it('has the hash that CoreDNS logs', () => {
    expect(fingerprintOf({ text: KUBEADM, file: '/etc/coredns/Corefile' })).toEqual({
      hash: '591cf328cccc12bc490481273e738df59329c62c0b729d94e8b61db9961c2fa5f046dd37f1cf888b953814040d180f52594972691cd6ff41be96639138a43908',
    });
  });

  it('may hold comments, quotes, snippets, other files, and several zones', () => {
    const text = `(common) {
  cache 10 # seconds
  errors
}
example.org, example.net:1053 {
  import common
  import extra/*.override
  hosts {
    192.0.2.7 "db.example.org"
  }
}
10.96.0.0/15 {
  import common
}
`;
    const config = read(text, { 'extra/log.override': 'log\n' }) as CorednsConfig;
    expect(config.sites.map(({ zone, port }) => `${zone}:${port}`)).toEqual([
      'example.org.:53',
      'example.net.:1053',
      '96.10.in-addr.arpa.:53',
      '97.10.in-addr.arpa.:53',
    ]);
    expect(config.sites[0]?.plugins.map(({ plugin }) => plugin)).toEqual(['errors', 'log', 'cache', 'hosts']);
  });

  it.each([
    [inBlock('  cache 30\n  chache 30'), "Corefile:3 - Error during parsing: Unknown directive 'chache'"],
    ['. {\n  errors\n', "Corefile:2 - Syntax error: Unexpected token 'errors', expecting '}'"],
    [
      inBlock('  kubernetes {\n    pods maybe\n  }'),
      'plugin/kubernetes: Corefile:2 - wrong value for pods: maybe,  must be one of: disabled, verified, insecure',
    ],
    [
      inBlock('  kubernetes {\n    ttl 5000\n  }'),
      'plugin/kubernetes: Corefile:3 - Error during parsing: ttl must be in range [0, 3600]: 5000',
    ],
    [
      inBlock('  kubernetes {\n    pod insecure\n  }'),
      "plugin/kubernetes: Corefile:3 - Error during parsing: unknown property 'pod'",
    ],
    [
      inBlock('  kubernetes in-addr.arpa'),
      'plugin/kubernetes: Corefile:2 - non-reverse zone name must be used',
    ],
    [
      inBlock('  forward .'),
      "plugin/forward: Corefile:2 - Error during parsing: Wrong argument count or unexpected line ending after '.'",
    ],
    [
      inBlock('  forward . dns.example.org'),
      'plugin/forward: Corefile:2 - not an IP address or file: "dns.example.org"',
    ],
    [
      inBlock('  health {\n    lameduck 5\n  }'),
      'plugin/health: Corefile:2 - time: missing unit in duration "5"',
    ],
    [inBlock('  cache 0'), 'plugin/cache: Corefile:2 - cache TTL can not be zero or negative: 0'],
    [
      inBlock('  cache\n  cache'),
      'plugin/cache: Corefile:2 - this plugin can only be used once per Server Block',
    ],
    ['. {\n  errors\n}\n.:53 {\n  log\n}\n', 'cannot serve dns://.:53 - it is already defined'],
    [
      inBlock('  rewrite name a b'),
      "plugin/rewrite: Corefile:2 - Error during parsing: plugin 'rewrite' is not simulated",
    ],
  ])('is refused with its cause and place: %j', (text, error) => {
    expect(complaint(text)).toBe(error);
  });

  it('never does anything but give a configuration or a complaint, whatever its words', () => {
    const words =
      '. { } { } import (a) a cache kubernetes forward log errors health hosts 30 -1 5s pods insecure ttl "x y" " # , :53 10.0.0.0/8 192.0.2.1 fallthrough success denial\n \n \n'.split(
        ' ',
      );
    const stream = new WordStream(Int32Array.from(streamSeed(7, 'corefiles')), 0);
    let fine = 0;
    for (let i = 0; i < 1000; i += 1) {
      const text = Array.from({ length: stream.between(1, 25) }, () => stream.pick(words)).join(' ');
      const config = read(text);
      if ('error' in config) expect(config.error).toMatch(/\S/);
      else fine += 1;
    }
    expect(fine).toBeGreaterThan(0);
  });
});
