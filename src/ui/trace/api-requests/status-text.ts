const REASONS: Readonly<Record<string, string>> = {
  200: 'OK',
  201: 'Created',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  409: 'Conflict',
  410: 'Gone',
  422: 'Invalid',
  429: 'Too Many Requests',
  500: 'Internal Error',
  503: 'Service Unavailable',
  504: 'Timeout',
};

/** `409 Conflict`. The same in every language. */
export const statusText = (code: string): string => `${code} ${REASONS[code] ?? ''}`.trim();
