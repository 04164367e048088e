import { expect, test } from 'vitest';
import { readConfig } from './config.ts';
import { ownerOf } from './kubernetes.ts';
import { runProcessors } from './processors.ts';
import { readRegistry } from './registry.ts';

const WHOLE = `filebeat.inputs:
- type: filestream
  id: a
  paths: /var/log/containers/*.log
  prospector.scanner.exclude_files: ['_logging_']
name: \${NODE_NAME}
output.logstash.hosts: ['logstash', '\${OTHER:other}:5045']
queue.mem: { events: 10, flush.timeout: 2s }
`;
const read = (text: string) => readConfig('/etc/filebeat.yml', text, { NODE_NAME: 'node-1' });
const errorOf = (text: string) => {
  const found = read(text);
  return 'error' in found ? found.error : '';
};

test('settings may be written with dots or one below the other, with variables in them', () => {
  const found = read(WHOLE);
  expect('config' in found && found.config).toMatchObject({
    name: 'node-1',
    hosts: ['logstash:5044', 'other:5045'],
    queueMax: 10,
    flushInUs: 2_000_000,
    inputs: [{ id: 'a', paths: ['/var/log/containers/*.log'], excludedFiles: ['_logging_'] }],
  });
});

test.each([
  ['filebeat.inputs: [', /^error loading config file: yaml: /],
  [WHOLE.replace('filestream', 'journald'), /not "journald", accessing 'filebeat\.inputs\.0\.type'/],
  [
    WHOLE.replace("'_logging_'", "'('"),
    /error parsing regexp: missing closing \): `\(` accessing 'filebeat\.inputs\.0\./,
  ],
  [WHOLE.replace('output.logstash.hosts', 'output.kafka.hosts'), /not output\.kafka/],
  [WHOLE.replace('2s', 'soon'), /invalid duration "soon" accessing 'queue\.mem\.flush\.timeout'/],
  [WHOLE.replace('NODE_NAME', 'NOBODY'), /missing field accessing 'name': there is no NOBODY/],
  [`${WHOLE}processors: [{ drop_evnt: {} }]`, /drop_evnt does not exist\. Valid actions: .* 'processors\.0'/],
])('a mistake is told with its place: %#', (text, why) => {
  expect(errorOf(text)).toMatch(why);
});

test('processors change what their condition lets them', () => {
  const found = read(`${WHOLE}processors:
- drop_event.when.contains: { message: noise }
- decode_json_fields: { fields: [message], target: '' }
- add_fields: { target: '', fields: { team: shop }, when: { equals: { level: warn } } }
- drop_fields: { fields: [message, '@timestamp'] }
`);
  if ('error' in found) throw new Error(found.error);
  const known = { metadata: {}, host: {} };
  const run = (message: string) =>
    runProcessors({ '@timestamp': 't', message }, found.config.processors, known);
  expect(run('some noise')).toBeNull();
  expect(run('{"level":"warn"}')).toEqual({ '@timestamp': 't', level: 'warn', team: 'shop' });
  expect(run('{"level":')).toEqual({ '@timestamp': 't' });
});

test('paths tell whose log it is, and a broken registry only forgets', () => {
  const id = 'a'.repeat(64);
  expect(ownerOf(`/var/log/containers/web-1_shop_my-app-${id}.log`)).toEqual({
    pod: 'shop/web-1',
    container: 'my-app',
    id,
  });
  expect(ownerOf('/var/log/pods/shop_web-1_u-1/app/0.log.20260105-090010')).toEqual({
    pod: 'shop/web-1',
    container: 'app',
    id: 'u-1',
  });
  expect(ownerOf('/var/log/syslog')).toBeNull();
  const line = '{"k":"filestream::a::native::7","v":{"cursor":{"offset":12,"lines":3}}}';
  expect([...readRegistry(`{"k":\n${line}\nnull\n[]`)]).toEqual([['7', { offset: 12, lineCount: 3 }]]);
});
