/** What the Ingress controller reports for its inside view: the configuration in effect, and the requests. */

export interface IngressBackend {
  /** Unique within its rule. */
  readonly name: string;
  /** `namespace/name` of the Service. */
  readonly service: string;
  /** The configured share of the rule's requests, from 0 to 1. */
  readonly share: number;
  readonly isCanary: boolean;
  /** A header or cookie that overrides a canary's weight, such as `X-Canary: always`; otherwise empty. */
  readonly override: string;
  /** The addresses of the ready endpoints. */
  readonly addresses: readonly string[];
}

export interface IngressRule {
  readonly id: string;
  /** The key of the Ingress or HTTPRoute. */
  readonly source: string;
  /** `*` for any host. */
  readonly host: string;
  readonly path: string;
  readonly pathType: 'Exact' | 'Prefix' | 'Regex';
  /** An HTTPRoute's conditions on the method, headers and query parameters. */
  readonly conditions: readonly string[];
  readonly backends: readonly IngressBackend[];
}

export interface RoutedRequest {
  /** The id of the hop that opened the client's exchange. */
  readonly exchange: number;
  readonly method: string;
  readonly host: string;
  readonly path: string;
  readonly headers: readonly (readonly [name: string, value: string])[];
  /** The controller's own address and port. */
  readonly receivedOn: string;
  /** The id of the rule that matched; empty if none did. */
  readonly rule: string;
  /** The backend's name and the endpoint's address; both empty if the controller responded itself. */
  readonly backend: string;
  readonly address: string;
  /** 0 until there is a response. */
  readonly code: number;
}

export interface IngressDetail {
  readonly kind: 'ingress';
  readonly rules: readonly IngressRule[];
  /** How many rules are left out of `rules`. */
  readonly moreRules: number;
  readonly latest: RoutedRequest | null;
  /** Requests by `endpointCountKey`, since their rule or its endpoints last changed. */
  readonly counts: Readonly<Record<string, number>>;
}

export const endpointCountKey = (rule: string, backend: string, address: string): string =>
  `${rule} ${backend} ${address}`;
