/** `kubeadm token`. Models kubeadm cmd/token.go. */
import { encodeBase64 } from '../../../../base/encoding/base64.ts';
import { type Flags, flagValue } from '../../../../base/getopt.ts';
import { durationError, parseDurationUs } from '../../../../base/go/duration.ts';
import { sha256 } from '../../../../base/hashing/sha256.ts';
import {
  BOOTSTRAP_TOKEN_TYPE,
  type BootstrapToken,
  bootstrapTokenIn,
  parseBootstrapToken,
  tokenSecretName,
} from '../../../../kube/api/bootstrap-token.ts';
import { parseCertificate } from '../../../../kube/api/x509.ts';
import type { KubeList } from '../../../../kube/json/value.ts';
import { caOfKubeconfig } from '../../../../kube/kubeadm/kubeconfig-file.ts';
import { publicKeyPin } from '../../../../kube/kubeadm/pki.ts';
import { formatSeconds } from '../../../../kube/notation/time.ts';
import { alignColumns } from '../../../../kube/printers/print-table.ts';
import { print, type ProgramContext, ProgramError, type Subroutine } from '../program.ts';
import { ApiError, attempt, clientOf, request, SYSTEM } from './api.ts';
import { type Command, isSet, listFlag, nowOf, shortDuration, wrapped } from './command.ts';

const SECRETS = `${SYSTEM}/secrets`;
const TOKEN_PATTERN = String.raw`"\\A([a-z0-9]{6})\\.([a-z0-9]{16})\\z"`;
const PATTERNS = String.raw`${TOKEN_PATTERN} or "\\A([a-z0-9]{6})\\z"`;

function generate({ machine, startedAtUs }: ProgramContext): string {
  const letters = Array.from(sha256(`${machine.name}/${startedAtUs}`), (byte) =>
    (byte % 36).toString(36),
  ).join('');
  return `${letters.slice(0, 6)}.${letters.slice(6, 22)}`;
}

function secretFields(context: ProgramContext, flags: Flags): Readonly<Record<string, string>> {
  const ttl = flagValue(flags, 'ttl') ?? '24h';
  const ttlInUs = parseDurationUs(ttl);
  if (ttlInUs === undefined)
    throw new ProgramError(`invalid argument "${ttl}" for "--ttl" flag: ${durationError(ttl)}`);
  const usages = listFlag(flags, 'usages', 'signing,authentication');
  const unknown = usages.filter((usage) => usage !== 'signing' && usage !== 'authentication');
  if (unknown.length > 0)
    throw new ProgramError(
      `invalid bootstrap token usage string: ${unknown.join()}, valid usage options: signing,authentication`,
    );
  const groups = listFlag(flags, 'groups', 'system:bootstrappers:kubeadm:default-node-token');
  const invalid = groups.find((group) => !/^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/.test(group));
  if (invalid !== undefined)
    throw new ProgramError(
      String.raw`bootstrap group "${invalid}" is invalid (must match \Asystem:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]\z)`,
    );
  return {
    description: flagValue(flags, 'description') ?? '',
    expiration: ttlInUs > 0 ? formatSeconds(nowOf(context) + Math.ceil(ttlInUs / 1_000_000)) : '',
    'auth-extra-groups': groups.join(),
    ...Object.fromEntries(usages.map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
  };
}

function* create(context: ProgramContext, flags: Flags): Subroutine<void> {
  const [token = generate(context)] = flags.operands;
  const { id, secret } = parseBootstrapToken(token) ?? {};
  if (id === undefined || secret === undefined)
    throw new ProgramError(`the bootstrap token "${token}" was not of the form ${TOKEN_PATTERN}`);
  const fields = Object.entries({ ...secretFields(context, flags), 'token-id': id, 'token-secret': secret });
  const client = clientOf(context, flags);
  const name = tokenSecretName(id);
  const data = Object.fromEntries(
    fields.flatMap(([key, value]) => (value ? [[key, encodeBase64(value)]] : [])),
  );
  const body = { apiVersion: 'v1', kind: 'Secret', metadata: { name }, type: BOOTSTRAP_TOKEN_TYPE, data };
  const result = yield* attempt(request(client, 'POST', SECRETS, body));
  if (result instanceof ApiError)
    throw new ProgramError(
      result.code === 409
        ? `a token with id "${id}" already exists`
        : `failed to create or update bootstrap token with name ${name}: unable to create Secret: ${result.message}`,
    );
  if (!isSet(flags, 'print-join-command')) return yield* print(token);
  const ca = parseCertificate(caOfKubeconfig(client.kubeconfig));
  if (ca === undefined)
    throw new ProgramError('failed to get join command: no CA certificates found in kubeconfig');
  yield* print(
    `kubeadm join ${client.endpoint} --token ${token} --discovery-token-ca-cert-hash ${publicKeyPin(ca)}`,
  );
}

function rowOf(
  { token, expiresAt, usages, description, groups }: BootstrapToken,
  now: number,
): readonly string[] {
  const expiry = Number.isFinite(expiresAt)
    ? [shortDuration(expiresAt - now - 1), formatSeconds(expiresAt)]
    : ['<forever>', '<never>'];
  return [token, ...expiry, ...[usages.join(), description, groups.join()].map((cell) => cell || '<none>')];
}

function* list(context: ProgramContext, flags: Flags): Subroutine<void> {
  const client = clientOf(context, flags);
  const uri = `${SECRETS}?fieldSelector=type=${BOOTSTRAP_TOKEN_TYPE}`;
  const { items } = yield* wrapped('failed to list bootstrap tokens', request<KubeList>(client, 'GET', uri));
  const rows = items
    .flatMap((secret) => bootstrapTokenIn(secret) ?? [])
    .map((token) => rowOf(token, nowOf(context)));
  if (rows.length > 0)
    yield* print(
      alignColumns([['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS'], ...rows]),
    );
}

function* remove(context: ProgramContext, flags: Flags): Subroutine<void> {
  if (flags.operands.length === 0)
    throw new ProgramError(`missing argument; 'token delete' is missing token of form ${PATTERNS}`);
  const client = clientOf(context, flags);
  for (const typed of flags.operands) {
    const id = /^[a-z0-9]{6}$/.test(typed) ? typed : parseBootstrapToken(typed)?.id;
    if (id === undefined) throw new ProgramError(`given token didn't match pattern ${PATTERNS}`);
    yield* wrapped(
      `failed to delete bootstrap token "${id}"`,
      request(client, 'DELETE', `${SECRETS}/${tokenSecretName(id)}`),
    );
    yield* print(`bootstrap token "${id}" deleted`);
  }
}

export const TOKEN_COMMANDS: Readonly<Record<string, Command>> = {
  'token create': {
    usage: '[TOKEN] [--print-join-command] [--ttl 24h]',
    flags: {
      values: { ttl: [], description: [], groups: [], usages: [] },
      switches: { 'print-join-command': [] },
    },
    unsupported: 'certificate-key config',
    run: create,
  },
  'token delete': { usage: 'TOKEN...', run: remove },
  'token generate': { usage: '', run: (context) => print(generate(context)) },
  'token list': { usage: '', unsupported: 'o output', run: list },
};
