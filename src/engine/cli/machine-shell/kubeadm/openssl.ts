/** The openssl commands that inspect a certificate and compute the hash of its public key. */
import { type Bytes, der, pem, readPem, SEQUENCE } from '../../../../base/encoding/der.ts';
import { utf8Bytes } from '../../../../base/encoding/utf8.ts';
import { type Flags, flagValue, parseFlags } from '../../../../base/getopt.ts';
import { sha256Hex } from '../../../../base/hashing/sha256.ts';
import { lookupTable } from '../../../../base/lookup.ts';
import { type Certificate, parseCertificate, type Subject } from '../../../../kube/api/x509.ts';
import { formatSeconds, rfc1123Text } from '../../../../kube/notation/time.ts';
import { absolute } from '../../../os/files/paths.ts';
import { fail, print, type Program, type ProgramContext, type Subroutine } from '../program.ts';
import { isSet, nowOf } from './command.ts';

/** The shell keeps a byte that is not ASCII as a lone surrogate. */
const RAW_BYTE = 0xdc00;
const textOf = (bytes: Bytes) =>
  String.fromCharCode(...bytes.map((byte) => (byte < 0x80 ? byte : RAW_BYTE + byte)));
const bytesOf = (text: string): Bytes =>
  Array.from(text).flatMap((letter) =>
    /^[\udc80-\udcff]$/u.test(letter) ? letter.charCodeAt(0) - RAW_BYTE : [...utf8Bytes(letter)],
  );

/** `Jan  5 08:00:00 2027 GMT` */
const dateOf = (seconds: number): string =>
  rfc1123Text(formatSeconds(seconds))
    .replace(/^.*, (\d+) (\w+) (\d+) (\S+).*/, '$2 $1 $4 $3 GMT')
    .replace(/^(\w+) 0/, '$1  ');

const nameOf = ({ O, CN }: Subject): string =>
  [...O.map((one) => `O = ${one}`), ...CN.map((one) => `CN = ${one}`)].join(', ');

function describe({
  serial,
  issuer,
  subject,
  notBefore,
  notAfter,
  usages,
  altNames,
  isCa,
}: Certificate): string {
  const names = [
    ...altNames.DNS.map((name) => `DNS:${name}`),
    ...altNames.IP.map((ip) => `IP Address:${ip}`),
  ];
  const extensions = [
    [
      'Extended Key Usage',
      usages.map((usage) => `TLS Web ${usage === 'client auth' ? 'Client' : 'Server'} Authentication`),
    ],
    ['Basic Constraints', isCa ? ['CA:TRUE'] : []],
    ['Subject Alternative Name', names],
  ] as const;
  const lines = extensions.flatMap(([name, values]) =>
    values.length === 0 ? [] : `            X509v3 ${name}:\n                ${values.join(', ')}`,
  );
  return `Certificate:
    Data:
        Version: 3 (0x2)
        Serial Number:
            ${serial.map((byte) => byte.toString(16).padStart(2, '0')).join(':')}
        Issuer: ${nameOf(issuer)}
        Validity
            Not Before: ${dateOf(notBefore)}
            Not After : ${dateOf(notAfter)}
        Subject: ${nameOf(subject)}
        X509v3 extensions:
${lines.join('\n')}`;
}

const FIELDS: Readonly<Record<string, (certificate: Certificate) => string>> = lookupTable({
  subject: ({ subject }) => `subject=${nameOf(subject)}`,
  issuer: ({ issuer }) => `issuer=${nameOf(issuer)}`,
  startdate: ({ notBefore }) => `notBefore=${dateOf(notBefore)}`,
  enddate: ({ notAfter }) => `notAfter=${dateOf(notAfter)}`,
  dates: ({ notBefore, notAfter }) => `notBefore=${dateOf(notBefore)}\nnotAfter=${dateOf(notAfter)}`,
  pubkey: ({ raw }) => pem('PUBLIC KEY', der(SEQUENCE, raw.publicKey)),
  text: describe,
});

function* x509(input: string, flags: Flags, context: ProgramContext): Subroutine<number> {
  const certificate = parseCertificate(input);
  if (certificate === undefined)
    return yield* fail(
      `Could not read certificate from ${flagValue(flags, 'in') ?? '<stdin>'}\nUnable to load certificate`,
    );
  for (const flag of flags.values.keys()) yield* print(FIELDS[flag]?.(certificate) ?? '');
  if (isSet(flags, 'checkend')) {
    const expires = certificate.notAfter < nowOf(context) + Number(flagValue(flags, 'checkend'));
    yield* print(`Certificate will ${expires ? '' : 'not '}expire`);
    return expires ? 1 : 0;
  }
  if (!isSet(flags, 'noout')) yield* print(pem('CERTIFICATE', readPem(input, 'CERTIFICATE') ?? []));
  return 0;
}

function* publicKeyAsDer(input: string): Subroutine<number> {
  const bytes = readPem(input, 'PUBLIC KEY');
  if (bytes === undefined) return yield* fail('Could not read public key from <stdin>');
  yield { do: 'print', stream: 'stdout', text: textOf(bytes) };
  return 0;
}

const SWITCHES = Object.fromEntries(
  [...Object.keys(FIELDS), 'noout', 'pubin', 'sha256', 'hex'].map((name) => [name, []]),
);

export const openssl: Program = function* runOpenssl(context) {
  const [command, ...args] = context.args;
  const flags = parseFlags(args, { values: { in: [], checkend: [], outform: [] }, switches: SWITCHES });
  const isKey = (command === 'rsa' || command === 'pkey') && isSet(flags, 'pubin');
  const isDer = flagValue(flags, 'outform')?.toLowerCase() === 'der';
  const isKnown = isDer ? isKey : command === 'x509' || command === 'dgst';
  if (!isKnown || flags.unknown !== undefined || flags.operands.length > 0)
    return yield* fail(
      `kube-orrery: openssl ${context.args.join(' ')} is not simulated. Try: openssl x509 -noout -text -in FILE`,
    );
  const path = flagValue(flags, 'in');
  const input = path === undefined ? (context.stdin ?? '') : context.files[absolute(path, context.cwd)];
  if (input === undefined)
    return yield* fail(
      `Could not open file or uri for loading certificate from ${path}: No such file or directory`,
    );
  if (command === 'x509') return yield* x509(input, flags, context);
  if (isKey) return yield* publicKeyAsDer(input);
  yield* print(`SHA2-256(stdin)= ${sha256Hex(bytesOf(input))}`);
  return 0;
};
