// The theme's search reads "-t" as "without words that begin with t". Readers of this manual mean
// an option, as in "mount -t ceph" or "--zap", so leading dashes are dropped from each query.
{
  const post = Worker.prototype.postMessage
  Worker.prototype.postMessage = function (message) {
    const isQuery = typeof message.data === "string"
    post.call(this, isQuery ? { ...message, data: message.data.replace(/(^|\s)-+/g, "$1") } : message)
  }
}
