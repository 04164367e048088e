/** Why WordPress answers "Error establishing a database connection". */
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Container, Pod } from '../../../kube/types/pod.ts';
import { decodeBase64 } from '../../../base/encoding/base64.ts';
import { causeAt } from '../../findings.ts';
import { namespaceOf } from '../../objects.ts';
import { specField } from '../../pod-rule.ts';
import { podSourceOf } from '../../pod-source.ts';
import type { Finding } from '../../rule.ts';
import { imageNameOf } from '../../served-paths.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text, type TextCode } from '../../texts.ts';
import { readyPodsOf, serviceAt } from './endpoints.ts';
import { DNS_SERVICE } from './services.ts';

type Reference = { readonly name?: string; readonly key?: string } | undefined;
type Variables = (name: string) => string | undefined;

/** A container's environment variables, including those from ConfigMaps and Secrets. */
function variablesOf(pod: KeyedObject<Pod>, container: Container, { objects }: Snapshot): Variables {
  const read = (resource: string, { name, key = '' }: NonNullable<Reference>) => {
    const data = objects.get(`${resource}/${namespaceOf(pod)}/${name}`)?.['data'] as
      | Record<string, string>
      | undefined;
    const value = data?.[key];
    return resource === 'secrets' && value !== undefined ? decodeBase64(value) : value;
  };
  return (name) => {
    const own = container.env?.findLast((one) => one.name === name);
    const sources = (own ? [own.valueFrom ?? {}] : (container.envFrom ?? [])) as readonly Record<
      string,
      Reference
    >[];
    const values = sources.map((source) => {
      const secret = source['secretKeyRef'] ?? source['secretRef'];
      return read(secret ? 'secrets' : 'configmaps', {
        key: name,
        ...(secret ?? source['configMapKeyRef'] ?? source['configMapRef']),
      });
    });
    return own?.value ?? values.findLast((value) => value !== undefined);
  };
}

function serviceNamed(host: string, pod: KeyedObject<Pod>, snapshot: Snapshot) {
  const [name = '', namespace = namespaceOf(pod)] = host.split('.');
  return serviceAt(namespace, name, snapshot);
}

const isDatabase = (container: Container) => ['mysql', 'mariadb'].includes(imageNameOf(container));

/** The first login setting that differs from the database's: WordPress's variable, and the database's. */
function mismatchOf(
  own: Variables,
  theirs: Variables,
  { image = '' }: Container,
): readonly [string, string] | undefined {
  const setting = (name: string) => theirs(`MYSQL_${name}`) ?? theirs(`MARIADB_${name}`);
  // Until 5.7 the image logged in as root by default, and created the database itself.
  const isOld = /:(?:[1-4]\.|5\.[0-6]\b)/.test(image);
  const user = own('WORDPRESS_DB_USER') ?? (isOld ? 'root' : 'example username');
  const password = user === 'root' ? 'ROOT_PASSWORD' : 'PASSWORD';
  if (user !== 'root' && user !== setting('USER')) return ['WORDPRESS_DB_USER', 'MYSQL_USER'];
  if ((own('WORDPRESS_DB_PASSWORD') ?? '') !== (setting(password) ?? ''))
    return ['WORDPRESS_DB_PASSWORD', `MYSQL_${password}`];
  const isMissing = !isOld && (own('WORDPRESS_DB_NAME') ?? 'wordpress') !== setting('DATABASE');
  return isMissing ? ['WORDPRESS_DB_NAME', 'MYSQL_DATABASE'] : undefined;
}

export function explainWordPress(
  pod: KeyedObject<Pod>,
  snapshot: Snapshot,
): Omit<Finding, 'links'> | undefined {
  const { containers } = pod.object.spec;
  const index = containers.findIndex((one) => imageNameOf(one) === 'wordpress');
  const container = containers[index];
  if (container === undefined) return undefined;
  const source = podSourceOf(pod, snapshot);
  const blame = (code: TextCode, value: string, more = {}) =>
    causeAt(source.key, text(code, { ...specField(source, `containers[${index}].env`, value), ...more }));
  const own = variablesOf(pod, container, snapshot);
  const host = (own('WORDPRESS_DB_HOST') ?? 'mysql').replace(/:\d+$/, '');
  const isLocal = ['localhost', '127.0.0.1'].includes(host);
  if (isLocal && !containers.some(isDatabase)) return { rootCause: blame('wordpress.localhost.cause', host) };
  const service = serviceNamed(host, pod, snapshot);
  if (!isLocal && service === undefined) return { rootCause: blame('wordpress.host.cause', host) };
  const server = service === undefined ? pod : readyPodsOf(service, snapshot)[0];
  const database = server?.object.spec.containers.find(isDatabase);
  const next = service === undefined ? [] : [service.key, DNS_SERVICE];
  if (server === undefined || database === undefined)
    return { next, rootCause: blame('wordpress.down.cause', host) };
  const params = { database: podSourceOf(server, snapshot).title };
  const mismatch = mismatchOf(own, variablesOf(server, database, snapshot), container);
  if (mismatch === undefined) return { next, rootCause: blame('wordpress.refused.cause', host, params) };
  return { next, rootCause: blame('wordpress.login.cause', mismatch[0], { ...params, other: mismatch[1] }) };
}
