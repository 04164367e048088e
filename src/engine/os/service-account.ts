/** Which ServiceAccount a program acts as when it calls the API server. */
import { claimsOf } from '../../kube/api/service-account-token.ts';
import type { ServerConfig } from '../wires/program.ts';

/** A part is given this file if it sets `callsApi`, or lists it in `reads`. */
export const TOKEN_FILE = '/var/run/secrets/kubernetes.io/serviceaccount/token';

/** The user that the mounted token names. */
export const serviceAccountUserOf = ({ files }: Pick<ServerConfig, 'files'>): string =>
  claimsOf(files[TOKEN_FILE] ?? '')?.sub ?? 'system:anonymous';
