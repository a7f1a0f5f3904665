/** A command line that begins like this changes nothing. */
export const ONLY_LOOKS =
  /^(k(ubectl)? (get|describe|logs|top|explain|auth|api-|events|version)|(cat|ls|curl|crictl|etcdctl)\b|(ssh \S+|kubectl exec \S+ --) (ls|getent|nslookup)\b)/;

/** The line with which a command says that it has failed. */
export const REFUSAL = /^(error|Error|Unable|The connection)\b|" is invalid/;
