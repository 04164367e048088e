import { describe, expect, it, test } from 'vitest';
import { streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';
import { pipelineOf } from './config/pipeline.ts';
import { parsePipeline } from './config/parser.ts';
import type { Value } from './config/syntax.ts';
import type { Event } from './event.ts';

const NOW = { nowUnixUs: 1_767_603_600_000_000, chance: () => 0.5 };
const ENDS = 'input { beats { port => 5044 } } output { stdout { } }';

/** What the filters make of an event. */
function run(filters: string, event: Event): Event | null {
  const pipeline = pipelineOf(`${ENDS} filter { ${filters} }`);
  if ('error' in pipeline) throw new Error(pipeline.error);
  return pipeline.filter(event, NOW);
}
const errorOf = (text: string): string => {
  const pipeline = pipelineOf(text);
  return 'error' in pipeline ? pipeline.error : '';
};

describe('mistakes in a pipeline', () => {
  it('are told with the furthest place and what would have stood there', () => {
    expect(errorOf('')).toBe(
      'Expected one of [ \\t\\r\\n], "#", "input", "filter", "output" at line 1, column 1 (byte 1) after ',
    );
    expect(errorOf('input {\n  beats {\n    port = 5044\n  }\n}')).toBe(
      'Expected one of [ \\t\\r\\n], "#", "=>" at line 3, column 10 (byte 28) after input {\n  beats {\n    port ',
    );
    expect(errorOf('input { beats { port => 5044 }')).toContain('"}" at line 1, column 31 (byte 31)');
  });

  it('in plugins are told with their place', () => {
    expect(errorOf(`${ENDS} filter {\n  grokk { } }`)).toContain("filter plugin named 'grokk'");
    expect(errorOf(`${ENDS} filter {\n  grok {\n matc => 1 } }`)).toBe(
      "Unknown setting 'matc' for grok (filter) at line 3, column 2",
    );
    expect(errorOf(`${ENDS} filter { grok { match => { "message" => "%{NOPE}" } } }`)).toContain(
      'pattern %{NOPE} not defined',
    );
    expect(errorOf(`${ENDS} filter { grok { match => { "message" => "(" } } }`)).toContain('Invalid regular');
  });

  it('never keep the reader busy or make it fail', () => {
    const text = `input{beats{port=>5044 codec=>plain{a=>[1,"b",{cc=>dd}]}}}
      filter{if [a][b]=="x" and !([c] in ["d",1]) or "e" not in [f]{drop{}}else if [g]=~/h\\/i/{json{source=>"m"}}else{mutate{}}}`;
    const random = new WordStream(Int32Array.from(streamSeed(3, 'pipeline')), 0);
    expect('source' in parsePipeline(text)).toBe(true);
    for (let i = 0; i < 2000; i += 1) {
      const at = random.between(0, text.length - 1);
      const cut = random.between(0, 4);
      const sign = random.pick(['', '{', '}', '[', ']', '(', '"', '/', ' ', '=>', '#', '\\', 'if']);
      const read = parsePipeline(text.slice(0, at) + sign + text.slice(at + cut));
      if ('error' in read) expect(read.error).toMatch(/^Expected [^]* at line \d+, column \d+ \(byte \d+\)/);
    }
    expect(parsePipeline('filter { if '.concat('('.repeat(5000)))).toEqual({
      error: 'more than 100 brackets within each other',
    });
  });
});

test('what is written is read back, whatever it is', () => {
  const random = new WordStream(Int32Array.from(streamSeed(5, 'values')), 0);
  const make = (depth: number): Value => {
    const kind = random.between(0, depth > 2 ? 1 : 3);
    if (kind === 0) return { kind: 'number', number: random.between(-99, 9999) };
    if (kind === 1)
      return { kind: 'text', text: random.pick(['', 'a b', '%{x}', '{', '#no', "it's", 'é\n']) };
    const items = Array.from({ length: random.between(0, 3) }, () => make(depth + 1));
    if (kind === 2) return { kind: 'list', items };
    return { kind: 'hash', entries: items.map((item, i) => [`k${i}`, item] as const) };
  };
  const write = (value: Value): string => {
    if (value.kind === 'number') return String(value.number);
    if (value.kind === 'text') return `"${value.text}"`;
    if (value.kind === 'list') return `[${value.items.map(write).join(' , ')}]`;
    if (value.kind === 'hash')
      return `{ ${value.entries.map(([key, one]) => `${key} => ${write(one)}`).join(' ')} }`;
    return '';
  };
  for (let i = 0; i < 300; i += 1) {
    const value = make(0);
    const read = parsePipeline(`filter { x { # a comment\n y => ${write(value)} } }`);
    const [statement] = 'source' in read ? read.source.filter : [];
    expect(statement?.kind === 'plugin' && statement.plugin.settings[0]?.value).toEqual(value);
  }
});

test('the line of a web server becomes fields, with its own time', () => {
  const message =
    '10.244.1.5 - bob [05/Jan/2026:10:00:01 +0100] "GET /cart?id=7 HTTP/1.1" 200 612 "-" "curl/8.7.1"';
  const event = run(
    'grok { match => { "message" => "%{COMBINEDAPACHELOG}" } } date { match => ["timestamp", "dd/MMM/yyyy:HH:mm:ss Z"] remove_field => ["timestamp"] }',
    { message, '@timestamp': '2026-01-05T12:00:00.000Z' },
  );
  expect(event).toEqual({
    message,
    '@timestamp': '2026-01-05T09:00:01.000Z',
    source: { address: '10.244.1.5' },
    user: { name: 'bob' },
    http: {
      request: { method: 'GET' },
      version: '1.1',
      response: { status_code: 200, body: { bytes: 612 } },
    },
    url: { original: '/cart?id=7' },
    user_agent: { original: 'curl/8.7.1' },
  });
});

test('conditions, changes and what does not match', () => {
  const filters = `
    if [level] in ["debug", "trace"] { drop { } }
    else if [kubernetes][namespace] == "shop" and [message] =~ /^took (\\d+)/ {
      grok { match => { "message" => "took %{NUMBER:ms:float} ms(?: from %{IP:ip})?" } add_tag => ["timed"] }
    } else { grok { match => { "message" => "%{TIMESTAMP_ISO8601:at} %{LOGLEVEL:level} %{GREEDYDATA:message}" } overwrite => ["message"] } }
    mutate { rename => { "ms" => "[event][ms]" } gsub => ["message", "o+", "<\\0>"] add_field => { "day" => "%{+YYYY.MM.dd}" } }`;
  const base = { '@timestamp': '2026-01-05T09:00:00.000Z' };
  expect(run(filters, { ...base, level: 'debug', message: '' })).toBeNull();
  expect(
    run(filters, { ...base, kubernetes: { namespace: 'shop' }, message: 'took 1.5 ms from ::1' }),
  ).toEqual({
    ...base,
    kubernetes: { namespace: 'shop' },
    message: 't<oo>k 1.5 ms fr<o>m ::1',
    event: { ms: 1.5 },
    ip: '::1',
    tags: ['timed'],
    day: '2026.01.05',
  });
  expect(run(filters, { ...base, message: '2026-01-05T08:59:59,123Z WARN low disk' })).toMatchObject({
    at: '2026-01-05T08:59:59,123Z',
    level: 'WARN',
    message: 'l<o>w disk',
  });
  expect(run(filters, { ...base, message: 'nothing' })).toMatchObject({ tags: ['_grokparsefailure'] });
});

test('every pattern of the library can be used', async () => {
  const { PATTERNS } = await import('./grok/patterns.ts');
  const { grokExpression, grokMatch } = await import('./grok/expression.ts');
  const samples: Readonly<Record<string, string>> = {
    IPV6: 'fe80::1%eth0',
    IP: '192.0.2.7',
    HOSTPORT: 'web-1.shop:8080',
    EMAILADDRESS: 'a+b@example.com',
    UUID: '123e4567-e89b-12d3-a456-426614174000',
    URI: 'http://web:80/a/b?c=d',
    QS: '"a \\"b\\""',
    SYSLOGTIMESTAMP: 'Jan  5 09:00:00',
    MAC: '02:42:ac:11:00:02',
    TIMESTAMP_ISO8601: '2026-01-05 09:00:00.123+0100',
    DATESTAMP_RFC2822: 'Mon, 05 Jan 2026 09:00:00 +0000',
    HTTPDATE: '05/Jan/2026:09:00:00 +0000',
    LOGLEVEL: 'ERROR',
    NUMBER: '-12.5',
  };
  for (const name of PATTERNS.keys()) {
    const made = grokExpression(`^%{${name}:found}$`);
    expect(made, name).not.toHaveProperty('error');
    const sample = samples[name];
    if (sample !== undefined && !('error' in made))
      expect(Object.fromEntries(grokMatch(made, sample) ?? []), name).toMatchObject({ found: sample });
  }
});
