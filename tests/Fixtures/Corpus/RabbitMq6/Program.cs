using System.Collections.Concurrent;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;
using RabbitMQ.Client.Exceptions;

// RabbitMQ.Client 6 blocks its callers, and reads the socket on a dedicated thread.
using IConnection connection = new ConnectionFactory { Uri = new Uri(args[0]) }.CreateConnection();
using IModel channel = connection.CreateModel();
BlockingCollection<string> events = [];
void Print(int count) =>
    WriteLine("client6: " + string.Join(", ", events.GetConsumingEnumerable().Take(count)));

channel.ConfirmSelect();
channel.BasicReturn += (_, one) => events.Add($"returned {one.ReplyCode} {one.ReplyText} {one.RoutingKey}");
string queue = channel.QueueDeclare().QueueName;
channel.QueueBind(queue, "amq.topic", "six.*");
IBasicProperties properties = channel.CreateBasicProperties();
(properties.ContentType, properties.AppId, properties.Timestamp) = ("text/plain", "six", new(7));
properties.Headers = new Dictionary<string, object>
{
    ["a"] = 15m,
    ["b"] = 2d,
    ["c"] = (short)-3,
    ["d"] = null,
};
foreach (string key in (string[])["six.a", "six.b", "six.c", "seven"])
{
    channel.BasicPublish("amq.topic", key, mandatory: true, properties, new byte[3]);
}

channel.WaitForConfirmsOrDie();
Print(1);
var consumer = new EventingBasicConsumer(channel);
consumer.Received += (_, one) =>
    events.Add(
        $"{one.DeliveryTag} {one.Exchange} {one.RoutingKey} {one.Redelivered} {one.BasicProperties.AppId} "
            + $"{one.BasicProperties.Timestamp.UnixTime} {string.Concat(one.BasicProperties.Headers)}"
    );
channel.BasicQos(0, 2, global: false);
channel.BasicConsume(queue, autoAck: false, consumer);
Print(2);
channel.BasicAck(2, multiple: true);
Print(1);
channel.BasicRecover(requeue: true);
Print(1);
try
{
    channel.QueueDeclarePassive("missing");
}
catch (OperationInterruptedException error)
{
    WriteLine(
        $"client6: {error.ShutdownReason.ReplyText} in {error.ShutdownReason.ClassId}.{error.ShutdownReason.MethodId}"
    );
}

// RabbitMQ.Client 7 refuses this itself, so only this client gets the broker's answer.
using IModel second = connection.CreateModel();
string empty = second.QueueDeclare().QueueName;
second.BasicConsume(empty, autoAck: false, consumerTag: "c", new EventingBasicConsumer(second));
try
{
    second.BasicConsume(empty, autoAck: false, consumerTag: "c", new EventingBasicConsumer(second));
}
catch (OperationInterruptedException error)
{
    WriteLine($"client6: a consumer tag that is in use -> error {error.ShutdownReason.ReplyCode}");
}
