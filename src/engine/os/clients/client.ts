/** What the clients have in common: how they run and end, and how those that speak HTTP read an address. */
import { responseFromText } from '../http-servers/message-text.ts';
import type { ClientProgramConfig, ProgramResult } from '../../wires/program.ts';
import {
  isWebResponse,
  requestPayload,
  TLS_ALERT,
  type WebRequest,
  type WebResponse,
} from '../../wires/web.ts';
import type { IoResult, Script } from './script.ts';

/** A client as it runs. */
export interface Run {
  readonly place: ClientProgramConfig;
  readonly args: readonly string[];
  readonly startedAtUs: number;
  /** The wall clock at simulated time 0. */
  readonly epochSeconds: number;
  /** It replays a release in which curl's time limits did not cover name resolution. */
  readonly hasUnlimitedLookups?: boolean;
}

/** One that goes on for ever begins anew with what it remembers, and says in between what it has printed. */
export interface ClientContinuation {
  readonly out: string;
  readonly memory: string;
}

/** `memory` is empty when it begins, `turn` counts how often it has begun anew. */
export type Client = (run: Run, turn: number, memory: string) => Script<ProgramResult | ClientContinuation>;

export function ended(status: number, out = '', err = '', files: ProgramResult['files'] = []): ProgramResult {
  return { out, err, status, files };
}

/** The end of a client that was asked for something real that the model lacks. */
export const notSimulated = (what: string, advice?: string): ProgramResult => ({
  ...ended(1),
  notices: [`${what} is not simulated${advice === undefined ? '' : `; ${advice}`}`],
});

/** The files in arguments such as `--cacert FILE`, `--cacert=FILE` and `-d @FILE`, by the name given. */
export function namedFilesOf(
  argv: readonly string[],
  read: (name: string) => string | undefined,
): Record<string, string> {
  const names = argv.slice(1).map((word) => word.replace(/^(--[\w-]+=|-d)?@?/, ''));
  return Object.fromEntries(
    names.flatMap((name) => {
      const text = read(name);
      return text === undefined ? [] : [[name, text]];
    }),
  );
}

export interface Url {
  readonly scheme: string;
  readonly host: string;
  readonly port: number;
  readonly path: string;
  /** As the Host header has it. */
  readonly authority: string;
}

/** Undefined: no address that HTTP can be spoken with. */
export function urlOf(text: string): Url | undefined {
  const [, scheme = 'http', host, port, path = ''] =
    /^(?:(https?):\/\/)?(?:[^@/]*@)?([^/:?#]+|\[[^\]]+\])(?::(\d+))?([/?][^#]*)?(?:#.*)?$/i.exec(text) ?? [];
  if (host === undefined || Number(port ?? 80) > 65_535) return undefined;
  const lower = scheme.toLowerCase();
  const usual = lower === 'https' ? 443 : 80;
  const number = port === undefined ? usual : Number(port);
  return {
    scheme: lower,
    host: host.replace(/^\[|\]$/g, ''),
    port: number,
    path: path.startsWith('/') ? path : `/${path}`,
    authority: number === usual ? host : `${host}:${number}`,
  };
}

/** Where a redirect leads. */
export function redirected(from: Url, location: string): Url | undefined {
  return urlOf(location.startsWith('/') ? `${from.scheme}://${from.authority}${location}` : location);
}

/** What came of one request: a response, or whatever else was heard. */
export interface Reply {
  readonly response: WebResponse | undefined;
  readonly heard: IoResult | undefined;
  /** Why the server's certificate is not trusted. */
  readonly untrusted?: string;
}

export function* httpRequest(
  { scheme, host, port, authority }: Url,
  address: string,
  request: WebRequest,
  times: { readonly connectInUs?: number; readonly withinUs?: number },
  trustedCa?: string,
): Script<Reply> {
  const tls = {
    isTls: true,
    ...(request.host !== authority && { serverName: host }),
    ...(trustedCa !== undefined && { trustedCa }),
  };
  const payload = requestPayload(scheme === 'https' ? { ...request, ...tls } : request);
  const [heard] = yield [{ do: 'talk', protocol: 'tcp', to: { address, port }, payload, ...times }];
  const body = heard?.heard === 'answer' ? heard.payload.body : undefined;
  if (heard?.heard === 'answer' && heard.payload.verb === TLS_ALERT)
    return { response: undefined, heard, untrusted: String(body) };
  if (typeof body === 'string') return { response: responseFromText(body), heard };
  return { response: isWebResponse(body) ? body : undefined, heard };
}

/** Lines of `--header` and `-H` as pairs. */
export function headerLines(lines: readonly string[] | undefined): readonly (readonly [string, string])[] {
  return (lines ?? []).map((line) => {
    const colon = line.indexOf(':');
    return [line.slice(0, colon), line.slice(colon + 1).trim()];
  });
}
