import { describe, expect, it } from 'vitest';
import { streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import { continueLookup, type Lookup, type LookupStep, type Resolver, startLookup } from './lookup.ts';
import type { ResolverQuestion, ResolverReply } from './types.ts';

const RESOLV_CONF =
  'search default.svc.cluster.local svc.cluster.local\nnameserver 10.96.0.10\noptions ndots:5\n';
const HOSTS = '127.0.0.1 localhost\n::1 localhost\n10.244.0.5 web-0 # this Pod\n';
const RESOLVERS: readonly Resolver[] = ['getent hosts', 'getent ahosts', 'nslookup', 'glibc', 'musl', 'go'];

type Answers = (question: ResolverQuestion) => ResolverReply;

/** A server that knows addresses by `TYPE name`; `=` means that the name exists without one. */
const knowing =
  (known: Readonly<Record<string, string>>): Answers =>
  ({ name, type }) => {
    const data = known[`${type} ${name}`];
    const exists = Object.keys(known).some((key) => key.endsWith(` ${name}`));
    const answers = data === undefined || data === '=' ? [] : [{ name, type, ttlInSeconds: 5, data }];
    return { rcode: exists ? 'NOERROR' : 'NXDOMAIN', isAuthoritative: true, isTruncated: false, answers };
  };

function run(lookup: Partial<Lookup> & Pick<Lookup, 'resolver' | 'name'>, answers: Answers) {
  const asked: ResolverQuestion[] = [];
  let step: LookupStep = startLookup({ resolvConf: RESOLV_CONF, hosts: HOSTS, ...lookup });
  while (step.kind === 'ask') {
    asked.push(...step.questions);
    step = continueLookup(step.state, step.questions.map(answers));
  }
  return { ...step, asked, names: asked.map(({ type, name }) => `${type} ${name}`) };
}

describe('a lookup', () => {
  const cluster = knowing({
    'A web.default.svc.cluster.local.': '10.96.0.7',
    'A example.com.': '192.0.2.1',
    'TXT empty.default.svc.cluster.local.': '=',
    'A empty.svc.cluster.local.': '10.96.0.9',
  });

  it('costs more questions by the dots that a name lacks', () => {
    expect(run({ resolver: 'glibc', name: 'web' }, cluster).names).toEqual([
      'A web.default.svc.cluster.local.',
      'AAAA web.default.svc.cluster.local.',
    ]);
    expect(run({ resolver: 'glibc', name: 'example.com' }, cluster).names).toHaveLength(6);
    expect(run({ resolver: 'glibc', name: 'example.com.' }, cluster).names).toHaveLength(2);
  });

  it('goes on behind a name without an address, but not in musl', () => {
    const of = (resolver: Resolver) => run({ resolver, name: 'empty' }, cluster).result.addresses;
    expect(of('glibc')).toEqual(['10.96.0.9']);
    expect(of('go')).toEqual(['10.96.0.9']);
    expect(of('musl')).toEqual([]);
  });

  it('reads the hosts file first, except in nslookup', () => {
    expect(run({ resolver: 'glibc', name: 'web-0' }, cluster)).toMatchObject({
      names: [],
      result: { addresses: ['10.244.0.5'] },
    });
    expect(run({ resolver: 'nslookup', name: 'web-0' }, cluster).names[0]).toBe(
      'A web-0.default.svc.cluster.local.',
    );
  });

  it('prints as the programs do', () => {
    expect(run({ resolver: 'getent hosts', name: 'web' }, cluster).printed).toEqual({
      out: ['10.96.0.7       web.default.svc.cluster.local'],
      exitCode: 0,
    });
    expect(run({ resolver: 'nslookup', name: 'web.default.svc.cluster.local' }, cluster).printed).toEqual({
      out: [
        'Server:\t\t10.96.0.10',
        'Address:\t10.96.0.10:53',
        '',
        'Name:\tweb.default.svc.cluster.local',
        'Address: 10.96.0.7',
        '',
        '',
      ],
      exitCode: 0,
    });
    expect(run({ resolver: 'nslookup', name: 'no.such' }, cluster).printed.out).toContain(
      "** server can't find no.such: NXDOMAIN",
    );
  });

  it('asks the next server when one is silent, as often as there are attempts', () => {
    const resolvConf = 'nameserver 192.0.2.1\nnameserver 192.0.2.2\noptions attempts:3\n';
    const mute = run({ resolver: 'glibc', name: 'a', resolvConf, isIpv4Only: true }, () => 'timeout');
    expect(mute.asked.map(({ server }) => server.at(-1)).join('')).toBe('121212');
    expect(mute.result.error).toBe('Temporary failure in name resolution');
    const half = run({ resolver: 'go', name: 'example.com', resolvConf }, (question) =>
      question.server === '192.0.2.1' ? 'timeout' : cluster(question),
    );
    expect(half.result.addresses).toEqual(['192.0.2.1']);
  });

  it('comes to an end whatever it is told', () => {
    const stream = new WordStream(Int32Array.from(streamSeed(5, 'lookups')), 0);
    const rcodes = ['NOERROR', 'NXDOMAIN', 'SERVFAIL', 'REFUSED', 'FORMERR'];
    const anything: Answers = ({ name, type }) => {
      if (stream.next() < 0.2) return stream.pick(['timeout', 'refused'] as const);
      const data = stream.pick(['10.0.0.1', 'other.example.', name]);
      return {
        rcode: stream.pick(rcodes),
        isAuthoritative: false,
        isTruncated: stream.next() < 0.2,
        answers:
          stream.next() < 0.6 ? [] : [{ name, type: stream.pick([type, 'CNAME']), ttlInSeconds: 1, data }],
      };
    };
    for (let i = 0; i < 150; i += 1) {
      const name = stream.pick(['web', 'a.b', 'a.b.c.d.e.f', 'web.', '10.0.0.1', '..', '']);
      const { asked, printed } = run({ resolver: stream.pick(RESOLVERS), name }, anything);
      expect(asked.length).toBeLessThan(200);
      expect(printed.exitCode).toBeGreaterThanOrEqual(0);
    }
  });
});
