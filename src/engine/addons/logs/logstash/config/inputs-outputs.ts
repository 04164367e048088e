/**
 * The input and output plugins. Models logstash-input-beats, logstash-output-elasticsearch and
 * logstash-output-stdout.
 */
import { lookupTable } from '../../../../../base/lookup.ts';
import { decorationOf } from '../filters/filter.ts';
import type { Event } from '../event.ts';
import { missingPlugin, Settings } from './settings.ts';
import type { PluginNode } from './syntax.ts';

export interface BeatsInput {
  readonly port: number;
  readonly decorate: (event: Event) => Event;
}

export type Codec = 'rubydebug' | 'json_lines' | 'dots';

export type Output =
  | { readonly to: 'stdout'; readonly codec: Codec }
  | {
      readonly to: 'elasticsearch';
      /** `elasticsearch:9200` */
      readonly hosts: readonly string[];
      /** `logs-%{+YYYY.MM.dd}` */
      readonly index: string;
      readonly action: 'index' | 'create';
      readonly documentId: string;
    };

const ELASTICSEARCH_PORT = 9200;
const BEATS_SETTINGS = [
  'port',
  'host',
  'type',
  'tags',
  'codec',
  'add_hostname',
  'ecs_compatibility',
  'client_inactivity_timeout',
  'ssl_enabled',
  'include_codec_tag',
];
const ELASTICSEARCH_SETTINGS = [
  'hosts',
  'index',
  'action',
  'document_id',
  'user',
  'password',
  'manage_template',
  'data_stream',
  'ssl_enabled',
  'ecs_compatibility',
  'ilm_enabled',
];
const CODECS: Readonly<Record<string, Codec>> = lookupTable({
  rubydebug: 'rubydebug',
  json: 'json_lines',
  json_lines: 'json_lines',
  dots: 'dots',
});

export function inputOf(plugin: PluginNode): BeatsInput {
  if (plugin.name !== 'beats') throw missingPlugin('input', plugin, ['beats']);
  const settings = new Settings('input', plugin, BEATS_SETTINGS);
  const port = settings.number('port', 0);
  if (!Number.isInteger(port) || port < 1 || port > 65_535)
    throw settings.problem('port', 'missing a required setting: a number from 1 to 65535');
  const type = settings.text('type', '');
  const tags = settings.texts('tags');
  const decorate = decorationOf(settings);
  return {
    port,
    decorate: (event) => {
      const typed = type === '' || event['type'] !== undefined ? event : { ...event, type };
      const tagged = tags.length === 0 ? typed : { ...typed, tags: [...listOf(typed['tags']), ...tags] };
      return decorate(tagged);
    },
  };
}

const listOf = (value: unknown): readonly string[] => (Array.isArray(value) ? value.map(String) : []);

/** `http://elasticsearch:9200/` → `elasticsearch:9200` */
function hostOf(settings: Settings, url: string): string {
  const [, scheme = 'http', host, port = ELASTICSEARCH_PORT] =
    /^(?:(https?):\/\/)?([^/:\s]+)(?::(\d+))?\/?$/.exec(url) ?? [];
  if (host === undefined) throw settings.problem('hosts', `bad URI(is not URI?): "${url}"`);
  if (scheme === 'https') throw settings.problem('hosts', `the model's servers speak no TLS: "${url}"`);
  return `${host}:${port}`;
}

function elasticsearchOf(plugin: PluginNode): Output {
  const settings = new Settings('output', plugin, ELASTICSEARCH_SETTINGS);
  const given = settings.texts('hosts');
  const action = settings.text('action', 'index');
  if (action !== 'index' && action !== 'create')
    throw settings.problem('action', `the model knows "index" and "create", not "${action}"`);
  return {
    to: 'elasticsearch',
    hosts: (given.length === 0 ? ['127.0.0.1'] : given).map((url) => hostOf(settings, url)),
    index: settings.text('index', 'logs-generic-default'),
    action,
    documentId: settings.text('document_id', ''),
  };
}

export function outputOf(plugin: PluginNode): Output {
  if (plugin.name === 'elasticsearch') return elasticsearchOf(plugin);
  if (plugin.name !== 'stdout') throw missingPlugin('output', plugin, ['elasticsearch', 'stdout']);
  const settings = new Settings('output', plugin, ['codec']);
  const name = settings.text('codec', 'rubydebug');
  const codec = CODECS[name];
  if (codec === undefined)
    throw settings.problem(
      'codec',
      `Couldn't find any codec plugin named '${name}'; the model knows ${Object.keys(CODECS).join(', ')}`,
    );
  return { to: 'stdout', codec };
}
