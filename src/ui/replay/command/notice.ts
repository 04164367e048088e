const NOTICE =
  /^(?:Warning|Flag --\S+ has been deprecated|level=(?:WARN|INFO|DEBUG)|No resources|Found \d|Defaulted|\[\d+\] )/;

/** The clients begin these themselves. A program that fails may print them before its error. */
export const isNotice = ({ text }: { readonly text: string }): boolean => NOTICE.test(text);
